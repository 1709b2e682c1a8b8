#!/bin/sh
# Installs CoreLink for the current user. Needs neither root nor Java.
#
#   CORELINK_RELEASE=https://... sh get-corelink.sh [ARGUMENT...]
#
# CORELINK_RELEASE is the URL of the directory with the archive. Its SHA-256 detects corruption, not a forged release.
# Each version has its own directory, ~/.corelink/app/VERSION. The link ~/.local/bin/corelink points to the version that was
# installed last. With ARGUMENTs, the script finally runs corelink with them.
#
# Existing files do not change until the new version is complete. Exit codes are those of corelink: 1 failed, 2 usage,
# 3 a prerequisite is missing.
set -eu

version=@version@
name=corelink-$version

say() {
    printf 'get-corelink: %s\n' "$*" >&2
}

# end CODE SENTENCE...
end() {
    code=$1
    shift
    say "$*"
    exit "$code"
}

# Whether the disk is full. To be called before the incomplete files of a failure are deleted.
disk_is_full() {
    free=$(df -Pk "$apps" | { read -r _ && read -r _ _ _ free _ && echo "$free"; }) || return 1
    [ "$free" -lt 1024 ]
}

# failed SENTENCE...
failed() {
    disk_is_full && end 1 "No space left in $apps. CoreLink needs about 400 MB. Nothing was installed."
    end 1 "$* Nothing was installed."
}

# fetch NAME: from the release to the work folder.
fetch() {
    if command -v curl >/dev/null; then
        progress='--silent --show-error'
        [ ! -t 2 ] || progress=--progress-bar
        # shellcheck disable=SC2086 # two options
        curl --fail --location $progress --connect-timeout 20 --speed-limit 1000 --speed-time 60 \
            --output "$work/$1" "$release/$1"
    else
        wget --no-verbose --tries=1 --timeout=60 --output-document="$work/$1" "$release/$1"
    fi || failed "Couldn't download $release/$1. Check the URL and your network connection."
}

verify() {
    found=$(sha256sum <"$work/$archive")
    found=${found%% *}
    [ "$found" = "$hash" ] || failed "$release/$archive is corrupt or from a different build. Its SHA-256 is $found" \
        "instead of $hash. Download get-corelink.sh again and rerun it. If this keeps happening, don't trust the server."
}

# is_installed FOLDER: whether it has this very build. Two builds can have the same version.
is_installed() {
    [ "$(cat "$apps/$1/archive.sha256" 2>/dev/null)" = "$hash" ]
}

# Installs to a temporary folder, which is renamed when it is complete.
install() {
    # Left by interrupted installations.
    find "$apps" -maxdepth 1 -name '.new-*' -mtime +0 -exec rm -rf {} +
    work=$(mktemp -d "$apps/.new-XXXXXX")
    trap 'rm -rf "$work"' EXIT
    trap 'exit 1' HUP INT TERM
    say "Downloading CoreLink $version from $release"
    fetch "$archive"
    verify
    tar -xzf "$work/$archive" -C "$work" --no-same-owner || failed "Couldn't unpack the archive."
    problem=$("$work/$name/bin/corelink" --version 2>&1) || failed "This build doesn't run on this node: $problem." \
        "Get one for this system, and check that $apps isn't mounted with noexec."
    say "Building the startup cache"
    # This runs the console once, which never ends while the GPU driver hangs. Java doesn't catch USR1, and uutils wouldn't pass on KILL.
    timeout --signal=USR1 300 "$work/$name/lib/rehearse" >/dev/null 2>&1 || say "Couldn't build the startup cache, so CoreLink will take a few seconds longer to start."
    echo "$hash" >"$work/$name/archive.sha256" || failed "Can't write to $apps."
    # A simultaneous installation may have finished first.
    mv -T "$work/$name" "$apps/$folder" 2>/dev/null || is_installed "$folder" || failed "Can't write to $apps."
    rm -rf "$work"
    trap - EXIT
}

switch() {
    former=$(readlink "$apps/current-$(uname -m)" || readlink "$apps/current" || true)
    # In a home directory that nodes of different architectures share, bin/corelink hands over to the link for its node.
    for current in "current-$(uname -m)" current; do
        ln -sfT "$folder" "$apps/$current"
    done
    for current in "$apps"/current-*; do
        [ "$(readlink "$current")" != "$former" ] || former=
    done
    ln -sfT "$apps/current/bin/corelink" "$link"
    say "CoreLink $version is ready: $link"
    [ -z "$former" ] || [ "$former" = "$folder" ] \
        || say "CoreLink $former is still in $apps/$former. You can delete it once that version is no longer running."
    case ":$PATH:" in
        *":${link%/*}:"*) ;;
        *) say "${link%/*} isn't on your PATH. To add it for this shell, run: PATH=${link%/*}:\$PATH" ;;
    esac
}

# Sets the archive for this host, and its hash.
choose_archive() {
    case "$(uname -s) $(uname -m)" in
        "Linux x86_64") archive=$name-linux-x64.tar.gz hash=@x64@ ;;
        "Linux aarch64") archive=$name-linux-aarch64.tar.gz hash=@aarch64@ ;;
        *) end 3 "CoreLink needs Linux on x86-64 or 64-bit ARM (aarch64), but this is $(uname -s) on $(uname -m)." ;;
    esac
}

require_programs() {
    for tool in tar gzip sha256sum mktemp readlink find df cut timeout; do
        command -v "$tool" >/dev/null || end 3 "$tool is missing. Install it, then run this again."
    done
    command -v curl >/dev/null || command -v wget >/dev/null \
        || end 3 "Neither curl nor wget is installed. Install one, for example: sudo env NEEDRESTART_SUSPEND=1 apt-get install curl"
}

require_places() {
    # CoreLink stores keys there, and rejects a folder that other users can change.
    [ -d "$HOME/.corelink" ] || (umask 077 && mkdir -p "$HOME/.corelink") \
        || end 1 "Can't write to $HOME. Nothing was installed."
    for place in "$apps" "${link%/*}"; do
        { mkdir -p "$place" && [ -w "$place" ]; } \
            || end 1 "$(id -un) can't write to $place. Nothing was installed."
    done
    [ -L "$link" ] || [ ! -e "$link" ] \
        || end 1 "$link already exists and wasn't created by this installer. Move it aside first. Nothing was installed."
}

main() {
    release=${CORELINK_RELEASE:-}
    release=${release%/}
    [ -n "$release" ] || end 2 "CORELINK_RELEASE isn't set. Example: CORELINK_RELEASE=https://... sh get-corelink.sh"
    [ -n "${HOME:-}" ] || end 2 "HOME isn't set. Set it to the home directory to install CoreLink in."
    apps=$HOME/.corelink/app
    link=$HOME/.local/bin/corelink
    choose_archive
    require_programs
    require_places
    folder=$version
    [ ! -d "$apps/$folder" ] || is_installed "$folder" || folder=$version-$(echo "$hash" | cut -c 1-8)
    if is_installed "$folder"; then
        say "CoreLink $version is already installed"
    else
        install
    fi
    switch
    [ $# -eq 0 ] || exec "$link" "$@"
}

# The last line, so that an incomplete download of this script does nothing.
main "$@"
