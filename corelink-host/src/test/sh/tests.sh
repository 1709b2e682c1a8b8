# shellcheck shell=bash
# Runs test classes with Maven. To be sourced, after tools.sh and report.sh.
#
# Maven only fails if tests can't run. The reports say which tests failed.

readonly LOGS=$ROOT/target/logs
declare -A running=()
# The classes and steps that have failed.
failed=()
# Options for every run of Maven.
settings=()
# The suite that is running, and how many JVMs run the integration tests of each module.
suite=
forks=

# Maven as the calling user, because the system tests need root. Its own libraries would cause warnings of this JDK.
build() {
    JAVA_HOME=$JDK MAVEN_OPTS="--sun-misc-unsafe-memory-access=allow ${MAVEN_OPTS:-}" "$MVN" -B --no-transfer-progress -f "$ROOT/pom.xml" "${settings[@]}" "$@"
}

# use_sandbox: sets TEST_JVM.
use_sandbox() {
    export CORELINK_JDK=$JDK
    TEST_JVM=$ROOT/corelink-host/src/test/sh/sandbox/bin/java
    unshare --mount --net --uts --pid --fork true || end "$PREREQUISITE_MISSING" "The tests need mount, PID and network namespaces, which the kernel" \
        "refuses here. In a container, start it with the option --privileged"
}

# is_current FILE: whether it was built from this commit's sources as they are now.
is_current() {
    local version=$ROOT/corelink-webapp/target/classes/org/corelink/server/version.properties
    [[ -e $1 && -e $version && $(<"$version") == "$("$ROOT/corelink-host/src/main/sh/version")" ]] || return
    # Nodes with different releases can share a clone.
    (($(needed_glibc "$ROOT/corelink-host/target/corelink") <= $(host_glibc))) || return
    [[ -z $(cd "$ROOT" && find "$version" ./*.md NOTICE LICENSE {.,corelink-*}/pom.xml corelink-*/src/main docker src -cnewer "$1") ]]
}

# build_application: also its class cache, and the test helpers that all modules share.
build_application() {
    local image=$ROOT/corelink-host/target/corelink
    {
        { is_current "$image/runtime/release" || build -q package -Dmaven.test.skip; } \
            && { [[ -e $image/runtime/lib/corelink.aot ]] || "$image/lib/rehearse"; } \
            && build -q -pl corelink-gossip process-test-classes -Dmaven.main.skip
    } >"$LOGS/build.log" 2>&1 || end "$FAILED" "The build failed:"$'\n'"$(errors "$LOGS/build.log")"
}

# begin NAME COMMAND...: runs it in the background, with its output in LOGS.
begin() {
    local name=${suite:+$suite-}$1
    # In a process group, so that end_running also ends Maven and its JVMs.
    set -m
    "${@:2}" >"$LOGS/$name.log" 2>&1 </dev/null &
    set +m
    running[$name]=$!
}

await_all() {
    local name
    for name in "${!running[@]}"; do
        wait "${running[$name]}" || { failed+=("$name") && say "$name failed:" && errors "$LOGS/$name.log" >&2; }
    done
    running=()
}

end_running() {
    local group
    for group in "${running[@]}"; do
        { kill -- "-$group" && wait "$group"; } 2>/dev/null || true
    done
    running=()
}

# sources [CLASS[#METHOD]...]: prints the source files of these test classes, or of all.
sources() {
    local IFS='|' names=("${@%%#*}")
    find "$ROOT"/corelink-*/src/[tb]*/java -regextype posix-extended -regex ".*/(${names[*]:-.*Test|.*IT})\.java"
}

# class_names <FILES: of source files or reports.
class_names() {
    sed -E 's/\.(java|xml)$//; s/.*[/.-]//' | sort -u
}

# classes_with PATTERN: prints the test classes whose source matches.
classes_with() {
    sources | { xargs -d '\n' grep -lE "$1" || true; } | class_names
}

# test_module MODULE CLASS...: a JVM can't leave its PID namespace, so the classes that need the machine's get their own run of Maven.
test_module() {
    local class isolated=() shared=() files annotated code=0
    files=$(sources "${@:2}" | grep -F "/corelink-$1/src/")
    annotated=" $(classes_with '^@NeedsMachinePids' | xargs) "
    for class in "${@:2}"; do
        [[ $files == *"/${class%%#*}.java"* ]] || continue
        if [[ $annotated == *" ${class%%#*} "* ]]; then shared+=("$class"); else isolated+=("$class"); fi
    done
    ((${#isolated[@]} == 0)) || test_classes "$1" "${isolated[@]}" || code=$?
    ((${#shared[@]} == 0)) || CORELINK_MACHINE_PIDS=yes test_classes "$1" "${shared[@]}" || code=$?
    return "$code"
}

# test_classes MODULE CLASS...: compiles and runs tests. The modules run in parallel, so they only read the built application.
test_classes() {
    local class unit=NONE integration=NONE options=() image=${CORELINK_TESTED_IMAGE:-$ROOT/corelink-host/target/corelink}
    for class in "${@:2}"; do
        if [[ ${class%%#*} == *Test ]]; then unit+=,$class; else integration+=,$class; fi
        # Some only have tests in nested classes.
        if [[ ! $suite && ${class%%#*} == *IT ]] && grep -qs @Nested "$(sources "$class")"; then integration+=,${class/IT/IT\$*}; fi
    done
    [[ $1 == gossip ]] || options+=(-am -Dskip.gossip.tests process-test-classes)
    [[ $1 != host ]] || options+=(-Dskip.webapp.tests)
    # The WAR of the assembled application starts faster, because it has a class cache.
    build -pl "corelink-$1" -Dimage.directory="$image" -Dcorelink.war.exploded="$image/war" -Dtest.jvm="${TEST_JVM:-}" \
        -Dmaven.main.skip -Dmaven.resources.skip -Dexec.skip -Djandex.skip -Dmaven.test.failure.ignore -Dunit.forks=1 \
        -Dunit.jvm.options=-XX:TieredStopAtLevel=4 ${forks:+"-Dintegration.forks=$forks"} \
        -Dcorelink.suite="$suite" -Dtest="$unit" -Dit.test="$integration" \
        -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false \
        "${options[@]}" surefire:test@default-test failsafe:integration-test@default failsafe:verify@default
}

# begin_classes CLASS...
begin_classes() {
    local module files
    files=$(sources "$@")
    for module in gossip webapp host; do
        [[ $files != *"/corelink-$module/src/"* ]] || begin "$module" test_module "$module" "$@"
    done
}

# run_chosen CLASS...: whatever their suites are.
run_chosen() {
    prepare_classes "$@"
    clear_reports
    begin_classes "$@"
    await_all
    report "$@"
}
