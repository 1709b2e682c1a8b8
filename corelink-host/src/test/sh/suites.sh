# shellcheck shell=bash
# Runs the suites of suites.txt, and remembers which have passed. To be sourced, after tests.sh.

readonly SUITES=$ROOT/corelink-host/src/test/suites.txt RETRIED=$ROOT/corelink-host/src/test/retried.txt
readonly PASSED=$ROOT/target/passed-suites MAX_SUITE_MINUTES=45
real_classes=()

suite_names() {
    sed -nE 's/^\[([a-z]+)\].*/\1/p' "$SUITES"
}

# listed_tests [SUITE]: prints the classes and methods that are listed for it, or for any suite.
listed_tests() {
    awk -v suite="[${1:-}]" '/^\[/ { on = $1 == suite || suite == "[]" } on && /^[A-Z]/ { print $1 }' "$SUITES"
}

require_suites() {
    local name
    for name in "${@:-}"; do
        grep -qxF -- "$name" < <(suite_names) || end "$USAGE" "There is no suite \"$name\". Choose from: $(suite_names | xargs)"
    done
}

# The manual counts too, because tests run its commands.
code_hash() {
    (cd "$ROOT" && find . \( -name target -o -name .git -o -name .idea \) -prune -o -type f -print0 | LC_ALL=C sort -z \
        | xargs -0 sha256sum | sha256sum | cut -c1-16)
}

run_missing_suites() {
    local name
    for name in $(suite_names); do
        if grep -qs "^$(code_hash) " "$PASSED/$name"; then
            say "already passed on this code: $(cut -d ' ' -f 2- "$PASSED/$name")"
        else
            run_suites "$name"
        fi
    done
}

# run_suites SUITE...: continues after one whose tests have failed.
run_suites() {
    local suite forks hash start failures summary
    mkdir -p "$PASSED"
    for suite in "$@"; do
        hash=$(code_hash) start=$SECONDS failures=${#failed[@]}
        forks=$(sed -nE "s/^\[$suite\].* forks=([0-9]).*/\1/p" "$SUITES")
        say "running the $suite suite"
        rm -f "$PASSED/$suite"
        clear_reports
        if [[ $suite == quick ]]; then run_quick_suite; else run_listed_suite; fi
        summary="$suite, $(count tests) tests in $(((SECONDS - start) / 60)) min $(((SECONDS - start) % 60)) s"
        say "finished $summary"
        ((SECONDS - start <= MAX_SUITE_MINUTES * 60)) || say "WARNING: that is over $MAX_SUITE_MINUTES minutes. Split it in $SUITES"
        ((${#failed[@]} > failures)) || echo "$hash $summary" >"$PASSED/$suite"
    done
}

run_quick_suite() {
    build verify -Dmaven.test.failure.ignore || end "$FAILED" "The build failed. Maven's output above has the cause."
    report
}

# Maven gets every class that may have tests of the suite, and SuiteFilter selects those tests.
run_listed_suite() {
    local listed classes
    mapfile -t listed < <(listed_tests "$suite" | sed 's/#.*//' | sort -u)
    classes=("${listed[@]}")
    [[ $suite != rest ]] || mapfile -t classes < <(sources | class_names | grep -vxFf <(listed_tests))
    prepare_classes "${classes[@]}"
    [[ $suite != core ]] || begin_lint
    begin_classes "${classes[@]}"
    await_all
    retry_listed_classes
    report "${listed[@]}"
}

# A retry that doesn't run leaves the failed report in place.
retry_listed_classes() {
    local class
    for class in $(failed_classes | grep -xFf <(awk '/^[A-Z]/ { print $1 }' "$RETRIED")); do
        say "$class failed, and runs once more because it is in ${RETRIED##*/}"
        failures "$class" | tee -a "$ROOT/target/unstable.txt" >&2
        begin_classes "$class"
        await_all
    done
}

# choose_real [--ci] [CLASS or PROGRAM...]: sets real_classes. Programs select the classes that need no other program.
choose_real() {
    local word known programs=()
    known=$(annotated RealPrograms)
    [[ ${1:-} != --ci ]] || shift
    (($# > 0)) || mapfile -t programs <<<"$known"
    for word in "$@"; do
        if grep -qxF -- "$word" <<<"$known"; then
            programs+=("$word")
        elif [[ $(annotated RealPrograms "$word") ]]; then
            real_classes+=("$word")
        else
            end "$USAGE" "$word is neither a test class with real programs nor one of these programs: ${known//$'\n'/ }"
        fi
    done
    for word in $(classes_with '^@RealPrograms'); do
        grep -qvxFf <(printf '%s\n' "${programs[@]}") < <(annotated RealPrograms "$word") || real_classes+=("$word")
    done
    ((${#real_classes[@]} > 0)) || end "$USAGE" "No test class needs only these programs: $*"
}
