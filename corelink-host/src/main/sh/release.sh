# shellcheck shell=bash
# Builds a release: archives, their SHA-256, Debian packages, container images and the installer. To be sourced, after prerequisites.sh.
#
# Two builds in different folders must be equal byte for byte, so that anyone can check that an archive comes from the published
# sources. This needs the same versions of the JDK, Maven and gzip. The class caches differ in each run, so lib/rehearse creates
# them after the installation.
#
# Architectures only differ in the Java runtime and the library of JNA. jlink makes the runtime of a foreign architecture from its
# modules.

readonly ARCHITECTURES=(x64 aarch64)
GZIP_LEVEL=9

# shellcheck source=corelink-host/src/main/sh/image.sh
source "${BASH_SOURCE[0]%/*}/image.sh"

# release ROOT: writes the release to ROOT/target/release.
release() (
    local root=$1 work file
    need_command dpkg dpkg-deb
    prefer_portable_jdk
    need_modules "$(other_architecture)"
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    download_image_packages "$work/packages"
    # The copies have no .git, which the version depends on.
    [[ ! -e $root/.git ]] || export GIT_DIR=$root/.git
    # A single copy, so that changes during the build do not cause a difference.
    copy_sources "$root" "$work/sources"
    say "building the release"
    release_build "$work/sources" "$work/first"
    say "building it again"
    # Settings that differ between hosts.
    (umask 077 && TZ=Pacific/Chatham LC_ALL=C.UTF-8 release_build "$work/sources" "$work/second")
    for file in "$work"/first/release/*; do
        require_equal "$file" "$work/second/release/${file##*/}"
    done
    as_owner "$root" mkdir -p "$root/target"
    rm -rf "$root/target/release" "$root/target/.release"
    cp -r "$work/first/release" "$root/target/.release"
    mv "$root/target/.release" "$root/target/release"
    say "on this architecture, it needs $(describe_glibc "$JDK_GLIBC")"
    warn_if_outdated "$JDK"
    say "two builds are equal; the release is in $root/target/release"
)

# local_package ROOT IMAGE FILE [PACKAGE-VERSION]: packs a built application for this machine. Unlike a release, the package has no bill of
# materials and is hardly compressed, so this takes seconds.
local_package() (
    local work version package content architecture
    umask 022
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    # shellcheck source=/dev/null # version=... and package=...
    source <("$1/corelink-host/src/main/sh/version")
    architecture=$(temurin_architecture)
    content=$work/corelink-$version
    SOURCE_DATE_EPOCH=$(date +%s)
    export SOURCE_DATE_EPOCH
    mkdir "$work/release"
    cp -r "$2" "$content"
    cp "$1/LICENSE" "$1/NOTICE" "$content"
    add_shared_files "$1" "$content"
    # The installation creates the class caches.
    rm -f "$content"/runtime/lib/{*.aot,server/*.jsa}
    GZIP_LEVEL=1 pack "$content" "$work/release/corelink-$version-linux-$architecture.tar.gz"
    GZIP_LEVEL=1 debian_package "$1" "$work" "$version" "${4:-$package}" "$architecture" >/dev/null
    mv -f "$work"/release/*.deb "$3"
)

# copy_sources FROM TO: normalizes permissions, which jars and packages contain.
copy_sources() {
    mkdir -p "$2"
    tar -C "$1" --exclude=./.git --exclude=target --mode=u=rwX,go=rX -c . | tar -C "$2" -x
}

# release_build SOURCES FOLDER: writes the release to FOLDER/release.
release_build() {
    local sources=$2/sources log=$2/build.log version package name architecture
    umask 022
    mkdir -p "$2/release"
    copy_sources "$1" "$sources"
    JAVA_HOME=$JDK "$MVN" -B --no-transfer-progress -q -f "$sources/pom.xml" -Prelease -Dmaven.test.skip=true package \
        >"$log" 2>&1 || release_failed "$log"
    # shellcheck source=/dev/null # version=... and package=...
    source <("$sources/corelink-host/src/main/sh/version")
    SOURCE_DATE_EPOCH=$(date -d "$(property "$sources/pom.xml" project.build.outputTimestamp)" +%s)
    export SOURCE_DATE_EPOCH
    name=corelink-$version
    assemble "$sources" "$2/$name"
    archive "$2/$name" "$2/release/$name-linux-$(temurin_architecture).tar.gz"
    convert "$sources" "$2/$name" "$(other_architecture)" >"$log" 2>&1 || release_failed "$log"
    archive "$2/$name" "$2/release/$name-linux-$(other_architecture).tar.gz"
    installer "$sources" "$2/release" "$version"
    for architecture in "${ARCHITECTURES[@]}"; do
        debian_package "$sources" "$2" "$version" "$package" "$architecture" >"$log" 2>&1 || release_failed "$log"
    done
    images "$sources" "$2" "$version"
}

# other_architecture: prints the one that this host does not have.
other_architecture() {
    [[ $(temurin_architecture) == x64 ]] && echo aarch64 || echo x64
}

# convert SOURCES FOLDER ARCHITECTURE: replaces the parts that depend on the architecture in the content of an archive.
convert() {
    local folder=$2 library=com/sun/jna/linux-${3/x64/x86-64}/libjnidispatch.so version
    version=$(java_version "$folder")
    rm -r "$folder/runtime"
    "$JDK/bin/jlink" "@$1/corelink-host/src/main/jlink/options" --module-path "$JMODS" --output "$folder/runtime"
    (cd "$folder/lib/native" && "$JDK/bin/jar" -xf ../../war/WEB-INF/lib/jna-*.jar "$library" && mv "$library" . && rm -r com)
    sed -i "/openjdk@$version/,/purl/s/$version/$(java_version "$folder")/" "$folder/sbom.json"
}

# java_version FOLDER: prints that of the runtime.
java_version() {
    sed -n 's/^JAVA_VERSION="\(.*\)"$/\1/p' "$1/runtime/release"
}

release_failed() {
    tail -n 30 "$1" >&2
    end "$FAILED" "The release cannot be built."
}

# property POM NAME
property() {
    sed -n "s:.*<$2>\(.*\)</$2>.*:\1:p" "$1"
}

# assemble SOURCES FOLDER: copies the content of the archive to FOLDER.
assemble() {
    local sources=$1 folder=$2
    cp -r "$sources/corelink-host/target/corelink" "$folder"
    cp "$sources/LICENSE" "$sources/NOTICE" "$folder"
    materials "$folder" <"$sources/corelink-host/target/sbom.json" >"$folder/sbom.json"
    cp -r "$sources/corelink-host/target/licences" "$sources/corelink-host/src/main/licences" "$folder"
    find "$folder/licences" -type d -empty -delete
    add_shared_files "$sources" "$folder"
}

# add_shared_files SOURCES FOLDER: the manual page, the completion and the service.
add_shared_files() {
    mkdir -p "$2/share/man/man1" "$2/share/bash-completion/completions" "$2/share/systemd"
    "$2/bin/corelink" --man >"$2/share/man/man1/corelink.1"
    "$2/bin/corelink" --completion >"$2/share/bash-completion/completions/corelink"
    cp "$1/corelink-host/src/main/release/"{corelink.service,corelink-runner@.service,corelink-runner.pam,needrestart.conf} "$2/share/systemd"
}

# materials FOLDER: adds the remaining components to the bill of materials from Maven. Also corrects the path of the
# documentation, and the licence of JLine, which is BSD with three clauses, not four.
materials() {
    local others=$1/.others
    {
        material openjdk "$(java_version "$1")" pkg:generic \
            'GPL-2.0-only WITH Classpath-exception-2.0'
        material atmosphere.js "$(noted "$1" atmosphere.js)" pkg:npm Apache-2.0
        material uplot "$(noted "$1" uPlot)" pkg:npm MIT
    } >"$others"
    sed -e 's|file:[^"]*/target/site/[^"]*|war/WEB-INF/manual/index.md|' -e 's|BSD-4-Clause|BSD-3-Clause|' \
        -e "/^  \"components\" : \[/r $others"
    rm "$others"
}

# material NAME VERSION PURL-TYPE LICENCE: prints a component of CycloneDX with a trailing comma.
material() {
    [[ -n $2 ]] || end "$FAILED" "The version of $1 is unknown."
    printf '    {\n      "type" : "library",\n      "bom-ref" : "%s/%s@%s",\n      "name" : "%s",\n      "version" : "%s",\n' \
        "$3" "$1" "$2" "$1" "$2"
    printf '      "licenses" : [ { "expression" : "%s" } ],\n      "purl" : "%s/%s@%s"\n    },\n' "$4" "$3" "$1" "$2"
}

# noted FOLDER NAME: prints the version from NOTICE.
noted() {
    sed -n "s/^  $2 \([0-9.]*\) .*/\1/p" "$1/NOTICE"
}

# archive FOLDER FILE: the archive, and its SHA-256 beside it.
archive() {
    pack "$1" "$2"
    write_hash "$2"
}

write_hash() {
    (cd "${1%/*}" && sha256sum "${1##*/}" >"${1##*/}.sha256")
}

# pack FOLDER ARCHIVE
pack() {
    reproducible_tar -C "${1%/*}" --mode=u=rwX,go=rX "${1##*/}" | gzip "-$GZIP_LEVEL" --no-name >"$2"
}

# reproducible_tar ARGUMENT...: prints an archive that only depends on names and contents, not on user, host and time.
reproducible_tar() {
    tar --create --format=gnu --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner --hard-dereference "$@"
}

# installer SOURCES RELEASE VERSION: writes get-corelink.sh for the archives in the folder RELEASE.
installer() {
    local architecture hash options=(-e "s/@version@/$3/")
    for architecture in "${ARCHITECTURES[@]}"; do
        hash=$(cut -d ' ' -f 1 "$2/corelink-$3-linux-$architecture.tar.gz.sha256")
        options+=(-e "s/@$architecture@/$hash/")
    done
    sed "${options[@]}" "$1/corelink-host/src/main/release/get-corelink.sh" >"$2/get-corelink.sh"
}

# debian_package SOURCES FOLDER VERSION PACKAGE-VERSION ARCHITECTURE: packs the files of the archive, and links where the system
# looks for them. dpkg replaces and restores all of them, whatever fails.
debian_package() {
    local tree=$2/deb scripts=$1/corelink-host/src/main/release/deb home=/opt/corelink link size architecture
    architecture=$(debian_architecture "$5")
    rm -rf "$tree"
    mkdir -p "$tree"/{DEBIAN,etc/needrestart/conf.d,opt,usr/bin,usr/lib/{pam.d,systemd/system},usr/share/{man/man1,bash-completion/completions,doc/corelink}}
    tar -xzf "$2/release/corelink-$3-linux-$5.tar.gz" -C "$tree/opt" --same-permissions
    mv "$tree/opt/corelink-$3" "$tree$home"
    for link in bin/corelink share/man/man1/corelink.1 share/bash-completion/completions/corelink; do
        ln -s "$home/$link" "$tree/usr/$link"
    done
    cp "$tree$home/share/systemd/"*.service "$tree/usr/lib/systemd/system"
    cp "$tree$home/share/systemd/corelink-runner.pam" "$tree/usr/lib/pam.d/corelink-runner"
    # It's no conffile, which would stay after a removal. needrestart only reads /etc.
    cp "$tree$home/share/systemd/needrestart.conf" "$tree/etc/needrestart/conf.d/corelink.conf"
    cp "$1/NOTICE" "$tree/usr/share/doc/corelink/copyright"
    install -m 0755 "$scripts"/{preinst,postinst,postrm,prerm} "$tree/DEBIAN"
    size=$(find "$tree" -type f -printf '%s\n' | awk '{ n += $1 } END { print int(n / 1024) }')
    # With a plain dependency, dpkg would replace the installed files before it checks glibc.
    sed -e "s/@version@/$4/" -e "s/@size@/$size/" -e "s/@architecture@/$architecture/" -e "s/^Pre-Depends: libc6/& (>= 2.$(needed_glibc "$tree$home"))/" \
        "$scripts/control" >"$tree/DEBIAN/control"
    # Some versions of Debian cannot read zstd.
    dpkg-deb -Zgzip "-z$GZIP_LEVEL" --root-owner-group --build "$tree" "$2/release/corelink_$4_$architecture.deb"
}

# require_equal FILE OTHER: ends the script with the first difference if two builds differ.
require_equal() {
    local difference
    difference=$(first_difference "$1" "$2") || end "$FAILED" "Two builds differ in ${1##*/}: $difference"
}

# first_difference FILE OTHER: prints the first different entry of two archives, and fails if they differ.
first_difference() {
    cmp -s "$1" "$2" && return
    local difference
    # diff exits with 1 if there is a difference.
    difference=$(diff <(entries "$1") <(entries "$2")) || true
    difference=$(grep -m 1 '^[<>]' <<<"$difference") || true
    echo "${difference:-only the compression differs}"
    return 1
}

# entries FILE: prints the metadata of each entry of an archive, then the hash of each file.
entries() {
    local folder
    case "$1" in
        *.tar | *.tar.gz) tar --list --verbose --full-time --numeric-owner -f "$1" ;;
        *.deb) dpkg-deb --info "$1" && dpkg-deb --contents "$1" ;;
        *) sha256sum <"$1" && return ;;
    esac
    folder=$(mktemp -d)
    case "$1" in
        *.tar | *.tar.gz) tar -xf "$1" -C "$folder" ;;
        *) dpkg-deb --raw-extract "$1" "$folder" ;;
    esac
    (cd "$folder" && find . -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum)
    rm -rf "$folder"
}
