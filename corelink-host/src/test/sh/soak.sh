# shellcheck shell=bash
# Searches for failures that fixed seeds and a single run don't show. To be sourced, after suites.sh.

readonly FINDINGS=$ROOT/corelink-gossip/src/test/resources/findings
# The Maven profile "full" makes these larger or longer.
readonly ENDURANCE_TESTS=(LargeClusterTest LongRunTest BadDatagramsTest DisturbanceIT FloodIT ManyNodesIT KilledIssuanceIT StandstillIT JobRecordsTrialIT)

# soak MINUTES: new seeds, fuzzing and an endurance test in turn, until the time is up or something fails.
soak() {
    local deadline step seeded seed class common=("${settings[@]}")
    mapfile -t seeded < <(classes_with '^ *@Property|Seeds\.check\(' | grep 'Test$')
    build_application
    deadline=$((SECONDS + $1 * 60))
    for ((step = 0; SECONDS < deadline && ${#failed[@]} == 0; step++)); do
        clear_reports
        seed=$((RANDOM << 30 | RANDOM << 15 | RANDOM))
        class=${ENDURANCE_TESTS[seed % ${#ENDURANCE_TESTS[@]}]}
        settings=("${common[@]}" "-Dcorelink.seeds.from=$seed" -Dcorelink.seeds.max=50 "-Dcorelink.findings=$FINDINGS")
        case $((step % 3)) in
            0) say "trying seeds from $seed" && begin_classes "${seeded[@]}" ;;
            1) say "fuzzing" && begin fuzzing build -Pfull -pl corelink-gossip surefire:test@fuzz ;;
            *) say "running a larger $class" && settings+=(-Pfull) && begin_classes "$class" ;;
        esac
        while ((SECONDS < deadline)) && kill -0 "${running[@]}" 2>/dev/null; do sleep 1; done
        ((SECONDS < deadline)) || { say "the time is up, so this step is incomplete" && end_running; }
        await_all
        [[ $SECONDS -ge $deadline && ! $(reports) ]] || report
        find "$ROOT/corelink-gossip/target" -path '*/fuzz/*' -name 'crash-*' -exec mv -t "$FINDINGS/datagrams" {} +
    done
    ((${#failed[@]} == 0)) || say "Any failing seed or datagram was added to $FINDINGS. Commit it with the fix."
}

# repeat_classes ROUNDS [CLASS...]: these, or the core suite's classes.
repeat_classes() {
    local classes=("${@:2}") round machine cpu results=()
    ((${#classes[@]} > 0)) || mapfile -t classes < <(listed_tests core)
    prepare_classes "${classes[@]}"
    for ((round = 1; round <= $1; round++)); do
        machine=quiet
        ((round % 4 > 0)) || machine=busy
        say "round $round of $1, on a $machine machine"
        clear_reports
        begin_classes "${classes[@]}"
        [[ $machine == quiet ]] || for cpu in $(seq "$(nproc)"); do begin "load-$cpu" keep_busy; done
        await_all
        report "${classes[@]}"
        results+=("${failed[@]/%/ on a $machine machine}")
        failed=()
    done
    ((${#results[@]} > 0)) || { say "nothing failed in $1 rounds" && return; }
    say "failures in $1 rounds, $(($1 / 4)) of them on a busy machine:"
    printf '%s\n' "${results[@]}" | sort | uniq -c >&2
    mapfile -t failed < <(printf '%s\n' "${results[@]%% *}" | sort -u)
}

# Loads one CPU until everything that began earlier has exited.
keep_busy() {
    while kill -0 "${running[@]}" 2>/dev/null; do :; done
}
