# shellcheck shell=bash
# Builds the application image once for each state of the sources. To be sourced, after prerequisites.sh.
#
# The image is in corelink-host/target/apps/<hash of the sources>-<architecture>-glibc2.<N>/. A complete image is renamed to this folder, so a
# failed or interrupted build leaves none. A running CoreLink holds a shared lock on its image, so a newer build neither
# changes nor deletes it.
#
# Several nodes can share a clone. NFS only passes locks of regular files on to other nodes, and an exclusive lock needs write access.

# source_stamp ROOT: prints a hash of all sources of the image.
source_stamp() {
    (
        cd "$1" || exit
        shopt -s nullglob
        find pom.xml NOTICE LICENSE CHANGELOG* corelink-*/pom.xml corelink-*/src/main docker src* .mvn* -type f -not -path '*/src/main/sh/*' -print0 \
            | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum | cut -c1-16
    )
}

# find_image PREFIX GLIBC: sets IMAGE to one that runs with this glibc; fails if there is none.
find_image() {
    for IMAGE in "$1"*; do
        [[ -d $IMAGE && ${IMAGE##*.} -le $2 ]] && return
    done
    return 1
}

# build ROOT [portable]: sets IMAGE to the folder of an image of the present sources, which runs here, or if possible on older systems too.
build() {
    local root=$1 stamp apps prefix glibc=$PORTABLE_GLIBC
    stamp=$(source_stamp "$root")
    apps=$root/corelink-host/target/apps
    prefix=$apps/$stamp-$(uname -m)-glibc2.
    [[ ${2-} ]] || glibc=$(host_glibc)
    find_image "$prefix" "$glibc" && return
    # These are separators in a class path.
    [[ $root/ != *:* && $root/ != *!/* ]] || end "$FAILED" \
        "Java can't run from a directory whose name contains a colon or ends with an exclamation mark. Rename $root"
    if [[ ${2-} ]]; then
        prefer_portable_jdk
        glibc=$JDK_GLIBC
    else
        need_jdk
    fi
    need_maven
    { as_owner "$root" mkdir -p "$apps" && as_owner "$root" touch "$apps/.lock"; } \
        || end "$FAILED" "$apps is not writable. Clone CoreLink into a directory that you own."
    exec 9>>"$apps/.lock"
    flock -n 9 || { say "waiting for another build to finish" && flock 9; }
    if ! find_image "$prefix" "$glibc"; then
        make_image "$root" "$stamp" "$apps" "$prefix"
        remove_unused "$apps" "$stamp"
    fi
    exec 9<&-
}

# hold_image: keeps IMAGE from being deleted while this process or the program that replaces it runs.
hold_image() {
    exec 7<"$IMAGE" 8<"$IMAGE/runtime/release"
    flock -s 7
    flock -s 8
}

make_image() {
    local root=$1 stamp=$2 apps=$3 log=$1/corelink-host/target/build.log
    say "building CoreLink. The first build takes about two minutes (log: $log)"
    as_owner "$root" touch "$log"
    remove_stale_classes "$root"
    maven "$root" -Dmaven.test.skip=true package 2>&1 | tee "$log" | show_steps || build_failed "$log"
    [[ -e $root/corelink-host/target/corelink/runtime/lib/corelink.aot ]] \
        || say "the class cache could not be created, so each start takes a few seconds longer (log: $log)"
    [[ $(source_stamp "$root") == "$stamp" ]] || end "$FAILED" "The sources changed during the build. Run it again."
    # A toolchains.xml can make Maven take another JDK, whose image may exist.
    IMAGE=$4$(needed_glibc "$root/corelink-host/target/corelink/runtime")
    [[ ! -d $IMAGE ]] || return 0
    as_owner "$root" rm -rf "$apps/.new"
    as_owner "$root" cp -a "$root/corelink-host/target/corelink" "$apps/.new"
    as_owner "$root" mv -T "$apps/.new" "$IMAGE"
}

# show_steps: reads Maven's output, and prints a line when a step begins.
show_steps() {
    local line step=0 steps=(
        'corelink-gossip ---|Compiling the gossip library'
        'corelink-webapp ---|Compiling the web application'
        'corelink-host ---|Compiling the command line'
        '(runtime) @ corelink-host ---|Creating the Java runtime'
        '(rehearsal) @ corelink-host ---|Caching classes for a fast start'
    )
    while IFS= read -r line; do
        if ((step < ${#steps[@]})) && [[ $line == *"${steps[step]%|*}"* ]]; then
            say "[$((step + 1))/${#steps[@]}] ${steps[step]#*|}"
            step=$((step + 1))
        fi
    done
}

build_failed() {
    if is_network_failure "$1"; then
        end "$PREREQUISITE_MISSING" "The build needs libraries that Maven cannot download." \
            "Check the network, and try again. The build log is $1"
    fi
    grep -m 10 'ERROR' "$1" >&2 || tail -n 10 "$1" >&2
    end "$FAILED" "The build failed. Its log is $1"
}

remove_unused() {
    local apps=$1 stamp=$2 other
    for other in "$apps"/*/; do
        other=${other%/}
        [[ ${other##*/} != "$stamp"-* ]] || continue
        # Earlier releases only lock the directory. The rename keeps a partly deleted image from being used.
        { rm -rf "$apps/.old" && flock -n -x "$other" flock -n -x "$other/runtime/release" mv -T "$other" "$apps/.old" \
            && rm -rf "$apps/.old"; } || true
    done
}
