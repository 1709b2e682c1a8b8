# shellcheck shell=bash
# Installs and unpacks what the tests and benchmarks need beside a JDK and Maven. To be sourced, after prerequisites.sh.

readonly GUEST_PACKAGES="linux-image-cloud-amd64 tiny-initramfs systemd-sysv udev dbus dbus-user-session openssh-server sudo curl procps iproute2 python3-minimal gcc libc6-dev\
 slurmctld slurmd slurm-client munge kmod nfs-kernel-server git"
readonly HOST_PACKAGES="systemd-sysv dbus libpam-systemd openssh-server sudo curl procps iproute2 python3 gcc libc6-dev login passwd mount"

# What the system tests need.
need_test_tools() {
    local missing=() pair
    need_node
    for pair in ip:iproute2 iptables:iptables openssl:openssl ps:procps curl:curl wget:wget useradd:passwd \
        unshare:util-linux shellcheck:shellcheck gcc:gcc setpriv:util-linux tmux:tmux chromium:chromium chromedriver:chromium-driver \
        certutil:libnss3-tools systemd-analyze:systemd git:git bindfs:bindfs jq:jq xz:xz-utils make:make python3:python3; do
        command -v "${pair%%:*}" >/dev/null || missing+=("${pair##*:}")
    done
    # The headers are only recommended by gcc.
    [[ -e /usr/include/stdio.h ]] || missing+=(libc6-dev)
    ((${#missing[@]} == 0)) || install_packages "What the tests need" "${missing[@]}"
    need_pam
    need_time_services
    need_promtool
    need_reverse_proxies
    need_axe
}

# For ESLint and axe-core. It isn't installed from Debian, whose version is too old.
need_node() {
    local version oldest=26
    local advice="Install it from https://nodejs.org. If it's already on your own PATH, start the command with: sudo env \"PATH=\$PATH\""
    version=$(node --version 2>/dev/null) || version=none
    printf '%s\n' "v$oldest" "$version" | sort -C -V \
        || end "$PREREQUISITE_MISSING" "These tests need Node.js $oldest or later, but root's PATH has $version." "$advice"
    command -v npm >/dev/null || end "$PREREQUISITE_MISSING" "These tests need npm, but root's PATH has Node.js without it." "$advice"
}

# unpack FOLDER PACKAGE...: not installed, for it would start: on this machine's own LAN, or to set its clock.
unpack() {
    local folder=$ROOT/$1 packages
    shift
    packages=$(mktemp -d)
    say "unpacking $* to ${folder#"$ROOT"/}"
    (cd "$packages" && { apt-get -q download "$@" || { apt-get -q update && apt-get -q download "$@"; }; }) \
        >&2 || end "$PREREQUISITE_MISSING" "apt-get cannot download $*"
    mkdir -p "$folder"
    find "$packages" -name '*.deb' -exec dpkg -x {} "$folder" \;
    rm -rf "$packages"
}

# The services that keep a host's clock, for TimeServiceIT; and their libraries, which do nothing by themselves.
need_time_services() {
    local folder=corelink-webapp/target/time-services services=(chrony ntpsec systemd-timesyncd) programs libraries
    compgen -G "$ROOT/$folder/*" >/dev/null || unpack "$folder" "${services[@]}"
    mapfile -t programs < <(find "$ROOT/$folder" -type f -executable \
        \( -name chronyd -o -name ntpd -o -name systemd-timesyncd \))
    if [[ $(ldd "${programs[@]}") == *'not found'* ]]; then
        mapfile -t libraries < <(apt-cache depends "${services[@]}" | sed -nE 's/^ *\|?Depends: (lib.*)/\1/p' | sort -u)
        install_packages "What the time services need" "${libraries[@]}"
    fi
}

# Prometheus' own tool, for PromtoolTest.
need_promtool() {
    local folder=corelink-webapp/target/prometheus
    [[ -x $ROOT/$folder/usr/bin/promtool ]] || command -v promtool >/dev/null || unpack "$folder" prometheus
}

# For ReverseProxyIT.
need_reverse_proxies() {
    local folder=corelink-webapp/target
    [[ -x $ROOT/$folder/nginx/usr/sbin/nginx ]] || command -v nginx >/dev/null || unpack "$folder/nginx" nginx
    [[ -x $ROOT/$folder/apache2/usr/sbin/apache2 ]] || command -v apache2 >/dev/null \
        || unpack "$folder/apache2" apache2-bin libapr1 libaprutil1
}

# annotated ANNOTATION [CLASS...]: prints the names in this annotation of these test classes, or of all.
annotated() {
    sources "${@:2}" | xargs -r -d '\n' sed -n "/^@$1(/ { s/^@$1//; s/[^a-z0-9.-]/ /g; p }" | xargs -r -n 1 | sort -u
}

# prepare_classes CLASS...: builds the application, and fetches or builds whatever else they need.
prepare_classes() {
    local name programs
    build_application
    for name in $(annotated Prerequisites "$@"); do prepare "$name"; done
    mapfile -t programs < <(annotated RealPrograms "$@")
    ((${#programs[@]} == 0)) || "$ROOT/corelink-host/src/test/sh/fetch-programs" "$ROOT/target/programs" systemd "${programs[@]}"
}

# prepare NAME: one of @Prerequisites.
prepare() {
    local vmagent=corelink-webapp/target/victoria-metrics
    case $1 in
        ansible) need_packages ansible-core python3-apt ;;
        bullseye) need_debian "$ROOT/target/$1.tar" "$1" "$HOST_PACKAGES" ;;
        trixie) need_debian "$ROOT/target/$1.tar" "$1" "$HOST_PACKAGES rust-coreutils" ;;
        trixie-slurm) need_debian "$ROOT/target/$1.tar" trixie "$HOST_PACKAGES slurmctld slurmd slurm-client munge" ;;
        forky) need_debian "$ROOT/target/$1.tar" "$1" "$HOST_PACKAGES rust-coreutils sudo-rs openssh-client git $JDK_PACKAGE" ;;
        debian) need_debian "$ROOT/target/debian-base.tar" stable libpam-modules ;;
        docker) need_command docker.io docker && need_command docker.io dockerd && prepare debian ;;
        firefox) need_packages firefox-esr python3 ;;
        guest) need_packages e2fsprogs openssh-client qemu-system-x86 python3-aiosmtpd && need_debian "$ROOT/target/guest.tar" bookworm "$GUEST_PACKAGES" ;;
        image-tools) need_packages podman skopeo docker-compose qemu-user-static ;;
        maven) need_offline_build ;;
        patchelf | strace) need_packages "$1" ;;
        release) is_current "$ROOT/target/release" || release "$ROOT" ;;
        scanners) need_packages testssl.sh wapiti ;;
        site) rm -rf "$ROOT/target/site" && build -q -N site ;;
        vmagent) [[ -x $ROOT/$vmagent/usr/bin/vmagent ]] || unpack "$vmagent" victoria-metrics ;;
        *) need_earlier_release "$1" ;;
    esac
}

# For hosts that run ./verify without a network: Maven's archive, and the plug-ins that only the quick suite would have downloaded.
need_offline_build() {
    build -q -N dependency:copy "-Dartifact=org.apache.maven:apache-maven:$MAVEN_VERSION:tar.gz:bin" -Dmdep.stripVersion "-DoutputDirectory=$ROOT/target"
    build -q dependency:resolve-plugins -DexcludeArtifactIds=maven-site-plugin
}

need_packages() {
    [[ $(dpkg-query --show --showformat='${db:Status-Status}\n' "$@" 2>&1 | sort -u) == installed ]] \
        || install_packages "What the tests need" "$@"
}

# need_debian TAR RELEASE PACKAGES: the files of a minimal Debian with these packages.
need_debian() {
    [[ ! -e $1 || $(cat "$1.packages" 2>/dev/null) != "$2 $3" ]] || return 0
    need_packages mmdebstrap debian-archive-keyring
    say "making ${1##*/} from Debian $2"
    rm -f "$1.packages"
    # The index of a snapshot or of a retired release has expired. Its signature is still checked.
    unshare --mount mmdebstrap --variant=minbase --dpkgopt=force-unsafe-io --aptopt='Acquire::Check-Valid-Until "false"' \
        --include="$3" "$2" "$1" ${CORELINK_DEBIAN_MIRROR:+"$CORELINK_DEBIAN_MIRROR"} \
        >"$1.log" 2>&1 || end "$PREREQUISITE_MISSING" "mmdebstrap failed. See $1.log"
    echo "$2 $3" >"$1.packages"
}

# need_earlier_release COMMIT: its sources and build, in target/releases/COMMIT.
need_earlier_release() {
    local tree=$ROOT/target/releases/$1
    [[ ! -e $tree/built ]] || return 0
    say "building release $1"
    mkdir -p "$tree"
    git --git-dir="$ROOT/.git" archive "$1" | tar -C "$tree" -x || end "$PREREQUISITE_MISSING" \
        "Commit $1 is not in this repository. Use a full clone, or run: git fetch --unshallow"
    maven "$tree" -q package -Dmaven.test.skip >"$tree.log" 2>&1 || end "$FAILED" "The build of $1 failed. See $tree.log"
    touch "$tree/built"
}

# The accessibility checks for PagesIT.
need_axe() {
    local folder=$ROOT/corelink-webapp/target/axe version=4.14.2
    [[ -e $folder/$version/package/axe.min.js ]] && return
    mkdir -p "$folder/$version"
    say "fetching axe-core $version"
    (cd "$folder/$version" && npm pack --silent "axe-core@$version" && tar -xzf axe-core-*.tgz) >&2 \
        || end "$PREREQUISITE_MISSING" "npm cannot download axe-core $version. Check the network."
}

# has_peer PROGRAM: unpacked, or installed.
has_peer() {
    compgen -G "$ROOT/corelink-gossip/target/peers/usr/*bin/$1" >/dev/null || command -v "$1" >/dev/null
}

# Programs to measure beside ours.
unpack_peer() {
    unpack corelink-gossip/target/peers "$@"
}

need_jgroups() {
    local folder=$ROOT/corelink-gossip/target/peers
    [[ -e $folder/jgroups.jar ]] || "$MVN" -B -q dependency:copy -Dartifact=org.jgroups:jgroups:5.5.7.Final \
        -Dmdep.stripVersion=true -DoutputDirectory="$folder"
}

prepare_peers() {
    while (($# > 1)); do
        case "$1 $2" in
            '--peer serf') has_peer serf || unpack_peer serf ;;
            '--peer gmond') has_peer gmond || unpack_peer ganglia-monitor libganglia1 libapr1 libconfuse2 \
                libconfuse-common libexpat1 libpcre3 libtirpc3 ;;
            '--peer jgroups') need_jgroups ;;
            *) ;;
        esac
        shift
    done
}
