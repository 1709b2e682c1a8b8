# shellcheck shell=bash
# The tests with real programs: chooses classes, and downloads their programs. To be sourced, after tests.sh and unstable.sh.

readonly REAL_TESTS=$ROOT/corelink-host/src/test/java/org/corelink/host/real
readonly PROGRAM_TABLE=$ROOT/corelink-host/src/test/resources/real/programs.txt
real_classes=()
# A line for each program that can't be had, with the reason.
skipped_programs=()

all_programs() {
    awk '/^[a-z]/ && !seen[$1]++ { print $1 }' "$PROGRAM_TABLE"
}

all_real_classes() {
    grep -lE '^@RealPrograms' "$REAL_TESTS"/*.java | sed -E 's|.*/(.*)\.java|\1|'
}

# programs_of CLASS[#METHOD]: prints the programs in its annotation. Nothing for a class of another tier.
programs_of() {
    local source=$REAL_TESTS/${1%%#*}.java
    [[ ! -e $source ]] || sed -n '/^@RealPrograms/ { s/^@RealPrograms//; s/[^a-z0-9.-]/ /g; p }' "$source" | xargs -r -n 1
}

# needs_only CLASS PROGRAM...
needs_only() {
    local program
    for program in $(programs_of "$1"); do
        [[ " ${*:2} " == *" $program "* ]] || return 1
    done
}

# choose_real [CLASS or PROGRAM...]: sets real_classes. Programs choose the classes that need no other program.
choose_real() {
    local word class programs=()
    (($# > 0)) || mapfile -t programs < <(all_programs)
    for word in "$@"; do
        if grep -qxF -- "$word" < <(all_programs); then
            programs+=("$word")
        elif [[ -n $(programs_of "$word") ]]; then
            real_classes+=("$word")
        else
            end "$USAGE" "$word is neither a test class with real programs nor one of these programs: $(all_programs | xargs)"
        fi
    done
    for class in $(all_real_classes); do
        ! needs_only "$class" "${programs[@]}" || real_classes+=("$class")
    done
    ((${#real_classes[@]} > 0)) || end "$USAGE" "No test class needs only these programs: $*"
}

# fetch_programs CLASS...: downloads what those of them with real programs need.
fetch_programs() {
    local class programs skipped
    mapfile -t programs < <(for class in "$@"; do programs_of "$class"; done)
    ((${#programs[@]} > 0)) || return 0
    mapfile -t programs < <(printf '%s\n' systemd "${programs[@]}" | sort -u)
    skipped=$("$ROOT/corelink-host/src/test/sh/fetch-programs" "$ROOT/target/programs" "${programs[@]}")
    [[ -z $skipped ]] || mapfile -t skipped_programs <<<"$skipped"
}

fetch_all_programs() {
    local classes
    mapfile -t classes < <(all_real_classes)
    fetch_programs "${classes[@]}"
}

report_skipped_programs() {
    local line
    for line in "${skipped_programs[@]}"; do say "SKIPPED $line"; done
}

# run_real SINCE [--ci]: runs real_classes.
run_real() {
    fetch_programs "${real_classes[@]}"
    if [[ ${2:-} == --ci ]]; then
        ((${#skipped_programs[@]} == 0)) || end "$PREREQUISITE_MISSING" "A required program can't be downloaded."
        [[ -d $ROOT/corelink-host/target/corelink ]] || end "$USAGE" "--ci tests the last build, but there is none. Run ./verify first."
        settings+=("-Dexcluded.groups=release,slow")
    else
        build_application
        settings+=(-Dexcluded.groups=none)
    fi
    say "running ${real_classes[*]}"
    run_classes "${real_classes[@]}"
    ((${#failed[@]} > 0)) || run_failed_again "$1"
}
