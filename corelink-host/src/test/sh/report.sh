# shellcheck shell=bash
# Reads the reports of Surefire, Failsafe and JaCoCo. To be sourced, after prerequisites.sh.

# The directory for coverage data, if that is wanted.
coverage=

# reports [CLASS]: prints the report of this class, or of all.
reports() {
    local file
    for file in "$ROOT"/corelink-*/target/*-reports/TEST-*"${1:+.$1}".xml; do [[ ! -e $file ]] || echo "$file"; done
}

# on_reports COMMAND...: runs it with all reports as its last arguments.
on_reports() {
    reports | xargs -r -d '\n' "$@"
}

clear_reports() {
    rm -rf "$ROOT"/corelink-*/target/{surefire,failsafe}-reports
}

# count tests|skipped|errors|failures
count() {
    on_reports sed -nE "s/^<testsuite .* $1=\"([0-9]+)\".*/\1/p" | awk '{ n += $1 } END { print n + 0 }'
}

failed_classes() {
    { on_reports grep -lE '^<testsuite .* (errors|failures)="[1-9]' || true; } | class_names
}

# report [CLASS...]: prints the slowest classes, skipped tests, failures and totals. Adds the classes that failed to "failed", and
# those of the arguments that didn't run.
report() {
    local class times=$LOGS/${suite:+$suite-}times.txt failures=$(($(count errors) + $(count failures)))
    (($(count tests) > 0)) || { say "NO TEST RAN" && failed+=("${suite:-tests}") && return; }
    on_reports sed -nE 's/^<testsuite.* name="([^"]*)".* time="([^"]*)".*/\2 \1/p' | sort -rn >"$times"
    say "the slowest test classes, in seconds (all are in $times):"$'\n'"$(head -n 10 "$times")"
    # Without a message, the first line of the exception has the reason.
    # shellcheck disable=SC2016 # awk's fields
    on_reports awk -F '"' '/<testcase / { test = $4 "." $2 }
        /<skipped/ { reason = $0
            if (!sub(/.*message="/, "", reason)) sub(/.*CDATA\[[^:]*: /, "", reason)
            sub(/".*|<.*/, "", reason)
            print "skipped " test ": " (reason ~ /[a-z]/ ? reason : "disabled") }' >&2
    for class in $(failed_classes); do failed+=("$class") && failures "$class" >&2; done
    for class in "${@%%#*}"; do [[ $(reports "$class") ]] || { say "$class did not run" && failed+=("$class"); }; done
    say "$(($(count tests) - $(count skipped) - failures)) passed, $failures failed, $(count skipped) skipped"
}

# failures CLASS: prints the failed tests, with their messages and the lines of our sources.
failures() {
    echo "$1:"
    # shellcheck disable=SC2016 # awk's fields
    reports "$1" | xargs -d '\n' awk -F '"' '/^ *<testcase / { test = $2 }
        /^ *<(failure|error)[ >]/ { on = 1; sub(/.*<!\[CDATA\[/, test ": ") }
        { last = /<\/(failure|error)>/; sub(/\]\]>.*/, "") }
        on && /./ && (!/^\tat / || /^\tat org\.corelink/) { print "    " $0 }
        last { on = 0 }'
}

# errors LOG: prints those of Maven and the compiler, or the end of the output of another program.
errors() {
    sed -nE -e '/^\[ERROR\] .|^\[WARNING\] .*\.java/s/^/    /p' -e '/ -> \[Help 1\]/q' "$1" | grep . || tail -n 40 "$1"
}

start_coverage() {
    rm -rf "$coverage"
    build -q -N -Pcoverage dependency:copy@jacoco
    settings+=(-Pcoverage)
}

report_coverage() {
    local module options=()
    for module in "$ROOT"/corelink-*; do options+=(--classfiles "$module/target/classes" --sourcefiles "$module/src/main/java"); done
    "$JDK/bin/java" -jar "$coverage/org.jacoco.cli.jar" report "$coverage"/*.exec "${options[@]}" --quiet --html "$coverage/html"
    "$JDK/bin/java" -cp "$coverage/org.jacoco.core.jar" "$(sources CoverageOverlap)" "$coverage" >"$coverage/overlap.txt"
    say "the coverage is in $coverage/html/index.html and $coverage/overlap.txt"
}
