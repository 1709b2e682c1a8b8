# shellcheck shell=bash
# Downloads a JDK, Eclipse Temurin, or the modules of one, to a folder of the user. Sourced by prerequisites.sh.
#
# CORELINK_JDK_SERVER replaces the address of Adoptium's API, for a mirror.

readonly JDK_SERVER=${CORELINK_JDK_SERVER:-https://api.adoptium.net}

# install_temurin [jmods ARCHITECTURE]: downloads a JDK for this host, or the modules of a JDK for ARCHITECTURE.
install_temurin() {
    download download_jdk "${1:-jdk}" "${2:-$(temurin_architecture)}"
}

# find_modules ARCHITECTURE: sets JMODS to a folder; fails if there is none.
find_modules() {
    for JMODS in "$(download_cache)/jmods-$1-jdk-$JDK_VERSION"*; do
        is_image "$JMODS" && return
    done
    return 1
}

# is_image FOLDER: whether it has a JDK or its modules.
is_image() {
    [[ -e $1/java.base.jmod ]] || is_jdk "$1"
}

# download_jdk CACHE TYPE ARCHITECTURE: leaves a JDK in CACHE/jdk-<version>, modules in CACHE/jmods-<architecture>-jdk-<version>, or
# nothing.
download_jdk() {
    cache=$1 type=$2 architecture=$3 prefix=
    subject="The JDK" server=$JDK_SERVER advice=$JDK_ADVICE
    if [[ $type != jdk ]]; then
        prefix=$type-$architecture-
        advice="You can also copy the folder jmods of a JDK $JDK_VERSION for Linux on $architecture to $cache/${prefix}jdk-$JDK_VERSION."
    fi
    begin_download
    for jdk in "$cache/${prefix}jdk-$JDK_VERSION"*; do
        is_image "$jdk" && ! is_outdated "$jdk" && exit
    done
    set_client "$work/assets" "$JDK_SERVER/v3/assets/latest/$JDK_VERSION/hotspot?architecture=$architecture&image_type=$type&os=linux&vendor=eclipse"
    "${client[@]}" 2>"$work/log" || download_failed
    read_assets "$work/assets" || end "$PREREQUISITE_MISSING" \
        "$JDK_SERVER offers no JDK $JDK_VERSION for Linux on $architecture. $advice"
    ! is_image "$cache/$prefix$release" || exit 0
    say "downloading Eclipse Temurin $prefix$release, $((size / 1000000)) MB, to $cache"
    fetch_archive "$work/jdk" "$JDK_SERVER/v3/binary/latest/$JDK_VERSION/ga/linux/$architecture/$type/hotspot/normal/eclipse" "$size" "$checksum"
    [[ $type != jdk ]] || "$work/jdk/bin/java" -version 2>"$work/log" || download_failed
    is_image "$work/jdk" || download_failed
    ! is_foreign_jdk "$cache/$prefix$release" || release+=-$architecture
    rm -rf "${cache:?}/$prefix$release"
    mv -T "$work/jdk" "$cache/$prefix$release"
}

temurin_architecture() {
    case $(uname -m) in
        x86_64) echo x64 ;;
        *) uname -m ;;
    esac
}

# read_assets FILE: sets release, checksum and size to what Adoptium's JSON holds.
read_assets() {
    local json colon='[[:space:]]*:[[:space:]]*'
    json=$(<"$1")
    [[ $json =~ \"release_name\"$colon\"(jdk-[0-9.+]+)\" ]] || return
    release=${BASH_REMATCH[1]}
    json=${json#*\"package\"}
    [[ $json =~ \"checksum\"$colon\"([0-9a-f]{64})\" ]] || return
    checksum=${BASH_REMATCH[1]}
    [[ $json =~ \"size\"$colon([1-9][0-9]*) ]] || return
    size=${BASH_REMATCH[1]}
}
