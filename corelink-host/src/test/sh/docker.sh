# shellcheck shell=bash
# A base image for Docker on a test host. To be sourced.

# prepare_own_base TAR: a small Debian made of what this machine has installed. It takes seconds and needs no network.
prepare_own_base() {
    local root packages
    [[ -e $1 ]] && return
    mkdir -p "${1%/*}"
    say "making a base image of this machine's own packages"
    root=$(mktemp -d)
    mapfile -t packages < <(dpkg-query --show --showformat='${Essential} ${Package}\n' | sed -n 's/^yes //p')
    # Of alternatives only some are installed.
    mapfile -t packages < <(apt-cache depends --installed --recurse --no-recommends --no-suggests --no-conflicts --no-breaks \
        --no-replaces --no-enhances libpam-modules "${packages[@]}" | grep '^[a-z]')
    # Debian's /bin is a link to /usr/bin, and so on; documentation may have been left out when they were installed.
    { dpkg-query --listfiles "${packages[@]}" 2>/dev/null || true; } | grep -v ^/usr/share \
        | sed -nE 's#^/(bin|sbin|lib|lib64)(/|$)#/usr/\1\2#; s#^/##p' | sort -u \
        | tar -C / --create --no-recursion --ignore-failed-read --files-from=- 2>/dev/null | tar -C "$root" --extract \
        || return
    ln -s usr/bin usr/sbin usr/lib usr/lib64 "$root"
    tar -C "$root" -cf "$1.new" . && mv "$1.new" "$1" && rm -rf "$root"
}
