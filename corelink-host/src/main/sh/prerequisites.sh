# shellcheck shell=bash
# The prerequisites of ./corelink and ./verify on this host: a JDK 25, Maven, packages. To be sourced. ROOT is the folder of
# the sources.
#
# Exit codes are those of the host tool: 1 failed, 3 a prerequisite is missing.

readonly FAILED=1
readonly PREREQUISITE_MISSING=3
readonly JDK_VERSION=25
readonly MIN_MAVEN=3.10
readonly JDK_PACKAGE=openjdk-$JDK_VERSION-jdk-headless
readonly JDK_ADVICE="You can also install a JDK $JDK_VERSION yourself \
(for example https://adoptium.net/temurin/releases/?version=$JDK_VERSION) and run: JAVA_HOME=<its directory> $0"
# Otherwise, needrestart follows apt-get, and can restart every service whose files were ever updated.
readonly NO_RESTARTS=NEEDRESTART_SUSPEND=1

# Services and jobs of cron may run without HOME.
HOME=${HOME:-$(getent passwd "$EUID" | cut -d: -f6)}
export HOME

# need_maven can choose another one.
MVN=mvn
# Atmosphere's POM names repositories that the build doesn't need. In .mvn/maven.config, an older Maven would only say that the option is unknown.
export MAVEN_ARGS="--ignore-transitive-repositories ${MAVEN_ARGS-}"

# shellcheck source=corelink-host/src/main/sh/glibc.sh
source "${BASH_SOURCE[0]%/*}/glibc.sh"
# shellcheck source=corelink-host/src/main/sh/download.sh
source "${BASH_SOURCE[0]%/*}/download.sh"
# shellcheck source=corelink-host/src/main/sh/temurin.sh
source "${BASH_SOURCE[0]%/*}/temurin.sh"

say() {
    printf '%s: %s\n' "${0##*/}" "$*" >&2
}

# end CODE SENTENCE...
end() {
    local code=$1
    shift
    say "$*"
    exit "$code"
}

# can_install PACKAGE...: whether this user is root, or can be by sudo, which may ask for a password. Asks once. Otherwise, sets
# NOT_INSTALLABLE to the cause.
can_install() {
    if [[ -z ${NOT_INSTALLABLE+asked} ]]; then
        NOT_INSTALLABLE=
        if ((EUID != 0)) && ! command -v sudo >/dev/null; then
            NOT_INSTALLABLE="only root can install it"
        elif ((EUID != 0)); then
            say "sudo may ask for your password, to install $*"
            # Not "sudo -v", which asks for a password even where the command needs none.
            sudo -- env true || NOT_INSTALLABLE="sudo does not let $(id -un) install it"
        fi
    fi
    [[ -z $NOT_INSTALLABLE ]]
}

# as_root COMMAND...: uses sudo if the user is not root.
as_root() {
    if ((EUID == 0)); then
        "$@"
    else
        sudo -- "$@"
    fi
}

# as_owner FOLDER COMMAND...: root runs the command as the owner of the folder, so that no file in it belongs to root.
as_owner() {
    local owner home
    owner=$(stat -c %U "$1")
    home=$(getent passwd "$owner" | cut -d: -f6) || home=
    shift
    if ((EUID == 0)) && [[ $owner != root && -n $home ]]; then
        # XDG_CACHE_HOME is root's.
        env --unset=XDG_CACHE_HOME HOME="$home" runuser -u "$owner" -- "$@"
    else
        "$@"
    fi
}

is_jdk() {
    [[ -x $1/bin/javac && -x $1/bin/java ]] && grep -qs "^JAVA_VERSION=\"${JDK_VERSION}[.\"+-]" "$1/release" && ! is_foreign_jdk "$1"
}

# is_foreign_jdk FOLDER: whether it is for another architecture, as in a home directory that different nodes share.
is_foreign_jdk() {
    local other=aarch64
    [[ $(uname -m) != aarch64 ]] || other='x86_64|amd64'
    grep -qsE "^OS_ARCH=\"($other)\"" "$1/release"
}

# is_newer_jdk DIRECTORY OTHER
is_newer_jdk() {
    ! grep -h ^JAVA_VERSION= "$1/release" "$2/release" | tr -d '"' | sort -C -V
}

# is_outdated DIRECTORY: whether this Java was released more than four months ago, and sets JAVA_RELEASE. Security updates come every three.
is_outdated() {
    [[ $("$1/bin/java" -version 2>&1) =~ version\ \"([^\"]+)\"\ ([0-9-]{10}) ]] || return
    JAVA_RELEASE="${BASH_REMATCH[1]} of ${BASH_REMATCH[2]}"
    [[ ${BASH_REMATCH[2]} < $(date -d '4 months ago' +%F) ]]
}

# warn_if_outdated DIRECTORY: for a Java that goes into a package.
warn_if_outdated() {
    is_outdated "$1" || return 0
    say "Warning: the bundled Java, $JAVA_RELEASE, is more than four months old, so it lacks security updates." \
        "Install the newest one from https://adoptium.net/temurin/releases/?version=$JDK_VERSION, and set JAVA_HOME to it." \
        "The next build takes it, after a git pull or mvn clean."
}

# find_jdk [GLIBC]: sets JDK to the folder of one that runs with this glibc, or with the host's, and JDK_GLIBC to what it needs; fails if there is none.
# It prefers JAVA_HOME, and then the newest.
find_jdk() {
    local candidate on_path="" user_home=$HOME glibc needed found=
    glibc=${1:-$(host_glibc)} || exit
    if [[ -n ${SUDO_USER:-} ]]; then
        user_home=$(getent passwd "$SUDO_USER" | cut -d: -f6) || user_home=$HOME
    fi
    on_path=$(command -v javac) && on_path=$(readlink -f "$on_path") && on_path=${on_path%/bin/javac}
    for candidate in "${JAVA_HOME:-}" /usr/lib/jvm/* /usr/java/* /opt/*jdk* /opt/java/* \
        "$user_home"/.sdkman/candidates/java/* "$user_home"/.jdks/* "$on_path" "$(download_cache)"/jdk-*; do
        { [[ -n $candidate ]] && is_jdk "$candidate"; } || continue
        [[ ! $found ]] || is_newer_jdk "$candidate" "$found" || continue
        needed=$(needed_glibc "$candidate")
        ((needed <= glibc)) || continue
        # shellcheck disable=SC2034 # build.sh and release.sh read JDK_GLIBC.
        found=$candidate JDK=$candidate JDK_GLIBC=$needed
        [[ $candidate != "${JAVA_HOME:-}" ]] || break
    done
    [[ $found ]]
}

# is_network_failure LOG: whether apt or Maven failed because of the network.
is_network_failure() {
    grep -qsiE 'temporary failure (in name resolution|resolving)|(could not|unable to) resolve|unknown ?host|network is unreachable|no route to host|could not connect|failed to connect|operation timed out|connection (refused|timed out|reset)|connect(ion)? time(d )?out|name or service not known' "$1"
}

# apt LOG ARGUMENTS...: apt-get without questions. It waits until a simultaneous apt-get ends.
apt() {
    local log=$1
    shift
    # In English, for is_network_failure.
    as_root env LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive "$NO_RESTARTS" apt-get -y -q \
        -o DPkg::Lock::Timeout=120 -o Acquire::Retries=1 -o Acquire::http::Timeout=20 "$@" >>"$log" 2>&1
}

# is_offered PACKAGE: reads the complete output, because under pipefail, a reader that ends early makes apt-cache fail.
is_offered() {
    [[ $(apt-cache show "$1" 2>/dev/null) == *Package:* ]]
}

# install_packages REASON PACKAGE...: by apt-get; ends the script with a message if that fails.
install_packages() {
    local reason=$1 log package callers_trap
    shift
    command -v apt-get >/dev/null || end "$PREREQUISITE_MISSING" \
        "$reason is missing, and this system has no apt-get. Install it with the package manager of this system: $*"
    can_install "$@" || end "$PREREQUISITE_MISSING" "$reason is missing, and $NOT_INSTALLABLE. As root: $NO_RESTARTS apt-get install $*"
    say "$reason is missing: installing $*"
    log=$(mktemp)
    callers_trap=$(trap -p EXIT)
    # shellcheck disable=SC2064 # this log, not that of a later call
    trap "rm -f '$log'" EXIT
    for package in "$@"; do
        # A new host has empty or old package lists.
        is_offered "$package" || { apt "$log" update || true; break; }
    done
    for package in "$@"; do
        is_offered "$package" || not_installable "$reason" "$package" "$log"
    done
    apt "$log" install --no-install-recommends --no-remove "$@" \
        || { apt "$log" update && apt "$log" install --no-install-recommends --no-remove "$@"; } \
        || not_installable "$reason" "$*" "$log"
    rm -f "$log"
    eval "${callers_trap:-trap - EXIT}"
}

not_installable() {
    local reason=$1 packages=$2 log=$3 advice="Then run: $NO_RESTARTS apt-get install $2"
    [[ $packages == *jdk* ]] && advice=$JDK_ADVICE
    if is_network_failure "$log"; then
        end "$PREREQUISITE_MISSING" "$reason is missing, and it cannot be installed because the package server cannot" \
            "be reached. Check the network. $advice"
    fi
    grep '^E:' "$log" >&2 || true
    end "$PREREQUISITE_MISSING" "$reason is missing, and apt-get cannot install $packages on this system. $advice"
}

need_jdk() {
    find_jdk && return
    if is_jdk_offered && can_install "$JDK_PACKAGE"; then
        install_packages "A JDK $JDK_VERSION" "$JDK_PACKAGE"
    else
        say "A JDK $JDK_VERSION is missing, and ${NOT_INSTALLABLE:-no package provides it}"
        install_temurin
    fi
    find_jdk || end "$PREREQUISITE_MISSING" "A JDK $JDK_VERSION was installed but is not found. $JDK_ADVICE"
}

# For a runtime that goes to other nodes. Any JDK will do if Temurin can't be downloaded.
prefer_portable_jdk() {
    if find_jdk "$PORTABLE_GLIBC"; then
        # Nothing else updates a JDK that was downloaded here.
        if [[ $JDK == "$(download_cache)"/* ]] && is_outdated "$JDK"; then
            say "looking for an update of Java $JAVA_RELEASE"
            ! (install_temurin) || find_jdk "$PORTABLE_GLIBC"
        fi
        return 0
    fi
    say "A JDK $JDK_VERSION that also runs on older systems is missing"
    (install_temurin) && find_jdk "$PORTABLE_GLIBC" && return
    need_jdk
    say "Using $JDK instead."
}

# Sets MVN to a Maven that is new enough. Those of Debian and Ubuntu aren't.
need_maven() {
    local version='' cause="Maven is missing"
    if command -v mvn >/dev/null; then
        version=$(MAVEN_ARGS='' maven "$ROOT" --version 2>/dev/null | sed -nE 's/.*Apache Maven ([0-9.]+).*/\1/p') || true
        printf '%s\n' "$MIN_MAVEN" "$version" | sort -C -V && return
        cause="$(command -v mvn) is Maven $version, but the build needs $MIN_MAVEN"
        [[ $version ]] || cause="$(command -v mvn) doesn't start on JDK $JDK_VERSION"
    fi
    MVN=$(download_cache)/maven-$MAVEN_VERSION/bin/mvn
    [[ ! -x $MVN ]] || return 0
    say "$cause"
    download download_maven
}

# need_modules ARCHITECTURE: sets JMODS to the modules of a JDK for another architecture, from which jlink makes a runtime.
need_modules() {
    find_modules "$1" && return
    say "The modules of a JDK $JDK_VERSION for $1 are missing"
    install_temurin jmods "$1"
    find_modules "$1" || end "$PREREQUISITE_MISSING" "The modules of a JDK $JDK_VERSION for $1 were downloaded but are not found."
}

is_jdk_offered() {
    command -v apt-get >/dev/null || return
    is_offered "$JDK_PACKAGE" && return
    # Every Debian and Ubuntu offers this package. If it is unknown, the package lists are empty.
    is_offered default-jdk-headless && return 1
    can_install "$JDK_PACKAGE" || return
    say "updating the package lists, to look for a JDK $JDK_VERSION"
    apt /dev/null update || true
    is_offered "$JDK_PACKAGE"
}

# need_command PACKAGE COMMAND
need_command() {
    command -v "$2" >/dev/null || install_packages "$2" "$1"
}

need_pam() {
    compgen -G '/lib*/libpam.so.0' >/dev/null || compgen -G '/lib/*/libpam.so.0' >/dev/null \
        || compgen -G '/usr/lib*/libpam.so.0' >/dev/null || compgen -G '/usr/lib/*/libpam.so.0' >/dev/null \
        || install_packages "Linux-PAM" libpam0g
}

# The build's JVMs have their own heaps and collectors, and don't start with a second choice. Other options stay, such as a proxy.
drop_jvm_tuning() {
    local name value
    for name in JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do
        value=$(sed -E 's/(^|[[:space:]])-X(X:|m[snx])[^[:space:]]*//g' <<<"${!name:-}")
        if [[ $value == *[![:space:]]* ]]; then export "$name=$value"; else unset "$name"; fi
    done
}

# maven FOLDER ARGUMENTS...: in FOLDER, on our JDK. Java needs this locale for paths with characters outside of ASCII.
maven() (
    local folder=$1
    shift
    drop_jvm_tuning
    as_owner "$folder" env JAVA_HOME="$JDK" LC_ALL=C.UTF-8 "$MVN" -B --no-transfer-progress -f "$folder/pom.xml" "$@"
)

# remove_stale_classes ROOT: Maven keeps the classes of sources that were moved or deleted, and the server would load them.
remove_stale_classes() {
    local module classes class source
    for module in "$1"/corelink-*; do
        for classes in classes:main test-classes:test; do
            source=$module/src/${classes#*:}/java
            classes=$module/target/${classes%:*}
            [[ ! -d $classes ]] || while IFS= read -r class; do
                class=${class%.class}
                [[ -e $source/$class.java || -e $module/src/benchmark/java/$class.java ]] \
                    || rm -f "$classes/$class".class "$classes/$class"\$*.class
            done < <(cd "$classes" && find . -name '*.class' -not -name '*$*')
        done
    done
}
