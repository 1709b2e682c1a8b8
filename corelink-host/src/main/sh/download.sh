# shellcheck shell=bash
# Downloads build tools to a directory of the user, which needs no root. Sourced by prerequisites.sh.
#
# A download runs in a shell of its own, and sets cache, and for messages subject, server and advice.

SCRIPTS_DIRECTORY=$(readlink -f "${BASH_SOURCE[0]%/*}")
readonly SCRIPTS_DIRECTORY
readonly MAVEN_VERSION=3.10.3 MAVEN_BYTES=9323722 MAVEN_SHA256=b1700e1b386c37af31b844749c33b478b7074646af6bd7f399eede47538176a1
readonly MAVEN_URL=${CORELINK_MAVEN_URL:-https://archive.apache.org/dist/maven/maven-3/$MAVEN_VERSION/binaries/apache-maven-$MAVEN_VERSION-bin.tar.gz}

# download_cache: prints the directory for downloads. It belongs to the owner of the sources, with sudo too.
download_cache() {
    # shellcheck disable=SC2016 # the variables of that user
    as_owner "$ROOT" bash -c 'echo "${XDG_CACHE_HOME:-$HOME/.cache}/corelink"'
}

# download FUNCTION ARGUMENT...: calls it with the cache and the arguments.
download() {
    need_command tar tar
    need_command gzip gzip
    # curl only recommends the certificates that it verifies servers with.
    command -v curl >/dev/null || command -v wget >/dev/null || install_packages "curl" curl ca-certificates
    # In a shell of that user, so that no file of root stays in the user's home.
    # shellcheck disable=SC2016
    as_owner "$ROOT" bash -c 'set -euo pipefail; source "$1/prerequisites.sh"; "${@:2}"' \
        "$0" "$SCRIPTS_DIRECTORY" "$1" "$(download_cache)" "${@:2}" || exit
}

# download_maven CACHE: leaves Maven in CACHE/maven-<version>, or nothing.
download_maven() {
    cache=$1 subject=Maven server=$MAVEN_URL
    advice="You can also put the mvn of Maven $MIN_MAVEN or later on your PATH, or set CORELINK_MAVEN_URL to a copy of apache-maven-$MAVEN_VERSION-bin.tar.gz."
    begin_download
    [[ ! -x $cache/maven-$MAVEN_VERSION/bin/mvn ]] || return 0
    say "downloading Maven $MAVEN_VERSION, $((MAVEN_BYTES / 1000000)) MB, to $cache"
    fetch_archive "$work/maven" "$MAVEN_URL" "$MAVEN_BYTES" "$MAVEN_SHA256"
    rm -rf "$cache/maven-$MAVEN_VERSION"
    mv -T "$work/maven" "$cache/maven-$MAVEN_VERSION"
}

# Locks the cache, and sets work to an empty directory that is deleted when the shell exits.
begin_download() {
    work=$cache/.new downloader=
    { mkdir -p "$cache" && : >>"$cache/.lock"; } 2>/dev/null || end "$PREREQUISITE_MISSING" \
        "$subject cannot be stored, because $cache is not writable. Set XDG_CACHE_HOME to a writable directory. $advice"
    exec 9>>"$cache/.lock"
    flock -n 9 || { say "waiting for another download to finish" && flock 9; }
    # A killed download leaves it.
    rm -rf "$work"
    trap remove_download EXIT
    # A signal can also end the shell by a command that it stops, and then interrupts the trap above.
    trap 'remove_download; exit "$FAILED"' HUP INT TERM
    mkdir "$work" || download_failed
}

remove_download() {
    trap '' HUP INT TERM
    kill "$downloader" 2>/dev/null || true
    rm -rf "$work"
}

# fetch_archive DIRECTORY URL BYTES SHA-256: unpacks it to a new directory.
fetch_archive() {
    set_client "$1.tar.gz" "$2"
    "${client[@]}" 2>"$work/log" 9>&- &
    downloader=$!
    show_progress "$downloader" "$1.tar.gz" "$3"
    wait "$downloader" || { downloader= && download_failed; }
    downloader=
    [[ $(sha256sum <"$1.tar.gz") == "$4  -" ]] || end "$PREREQUISITE_MISSING" \
        "The download has a wrong checksum and was deleted. Run it again. If this happens again, do not trust $server. $advice"
    { mkdir "$1" && tar -xzf "$1.tar.gz" -C "$1" --strip-components=1 --no-same-owner; } 2>"$work/log" || download_failed
}

# set_client FILE ADDRESS: sets client to the command that downloads ADDRESS to FILE.
set_client() {
    if command -v curl >/dev/null; then
        client=(curl --fail --location --silent --show-error --connect-timeout 20 --speed-limit 1000 --speed-time 60
            --output "$1" "$2")
    else
        client=(wget --no-verbose --tries=1 --timeout=60 --output-document="$1" "$2")
    fi
}

# show_progress PID FILE SIZE: until the process ends. A log gets five lines, a terminal one line that changes.
show_progress() {
    local percent shown=0 step=20 end='\n'
    [[ ! -t 2 ]] || { step=1 end='\r'; }
    while kill -0 "$1" 2>/dev/null; do
        sleep 0.2
        percent=$(($(stat -c %s "$2" 2>/dev/null || echo 0) * 100 / $3))
        if ((percent >= shown + step)); then
            shown=$((percent - percent % step))
            printf "%s: downloaded %d %%$end" "${0##*/}" "$shown" >&2
        fi
    done
    [[ ! -t 2 ]] || echo >&2
}

# Ends the shell with the cause of the failure, which the log or the disk shows, and the advice.
download_failed() {
    local free log=$work/log
    { read -r _ && read -r free; } < <(df --output=avail -k "$cache")
    if ((free < 1024)) || grep -qsiE 'no space left|quota exceeded' "$log"; then
        end "$PREREQUISITE_MISSING" "$subject cannot be stored, because no space is left in $cache." \
            "Free 600 MB there, or set XDG_CACHE_HOME to a directory on another disk. Then run it again."
    fi
    if is_network_failure "$log"; then
        end "$PREREQUISITE_MISSING" "$subject cannot be downloaded, because $server cannot be reached." \
            "Check the network, and try again. $advice"
    fi
    tail -n 3 "$log" >&2
    end "$PREREQUISITE_MISSING" "$subject cannot be installed from $server. Run it again. $advice"
}
