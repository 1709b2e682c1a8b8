# shellcheck shell=bash
# Finds out on which systems a JDK, and so a runtime made from it, can run. Sourced by prerequisites.sh. Version 2.N of glibc is the number N.

# That of RHEL 8. A distribution's JDK needs about the glibc of its release, and Temurin only 2.17.
readonly PORTABLE_GLIBC=28

host_glibc() {
    [[ $(getconf GNU_LIBC_VERSION 2>/dev/null) =~ \ 2\.([0-9]+) ]] \
        || end "$PREREQUISITE_MISSING" "CoreLink needs glibc, and getconf doesn't report one. Use a distribution that has it, or the container image."
    echo "${BASH_REMATCH[1]}"
}

# needed_glibc DIRECTORY: prints the newest version that Java and the libraries in it refer to. Not every node has objdump.
needed_glibc() {
    local name newest=17
    while read -r name; do
        [[ $name != *RELR ]] || name=2.36
        ((${name#*.} <= newest)) || newest=${name#*.}
    done < <(LC_ALL=C grep -rahoE --include='*.so' --include=java --include=jspawnhelper 'GLIBC_(2\.[1-9][0-9]*|ABI_DT_RELR)' "$1/")
    echo "$newest"
}

# describe_glibc NUMBER: prints it with the oldest releases that have it.
describe_glibc() {
    local releases=([31]='Ubuntu 20.04 and Debian 11' [35]='Ubuntu 22.04 and Debian 12' [36]='Ubuntu 24.04 and Debian 12'
        [39]='Ubuntu 24.04 and Debian 13' [41]='Ubuntu 26.04 and Debian 13' [43]='Ubuntu 26.04')
    local oldest=${releases[*]:$1:1}
    echo "glibc 2.$1 or later${oldest:+ (from $oldest on)}"
}
