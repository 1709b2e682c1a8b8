#!/bin/bash
# Each default, order and exit code that has changed since 0.03.2, as far as one node shows it, and its neighbors that haven't.
# shellcheck source=corelink-host/src/test/resources/user-scripts/facts.sh
source "${0%/*}/facts.sh"

text 'braces without --param' output_of -- echo '{lr}' '{}'
# shellcheck disable=SC2016 # the job's variables
allocation=(sh -c 'echo "${XLA_PYTHON_CLIENT_PREALLOCATE-unset} ${TF_FORCE_GPU_ALLOW_GROWTH-unset}"')
text 'allocation of a plain job' output_of -- "${allocation[@]}"
text 'allocation of a shared job' output_of --share 2 -- "${allocation[@]}"
text 'own allocation of a shared job' output_of --share 2 XLA_PYTHON_CLIENT_PREALLOCATE=true TF_FORCE_GPU_ALLOW_GROWTH=false -- "${allocation[@]}"
text 'ambiguous time' output_of --time 2:00 -- echo limited
text 'one log' corelink logs 1
text 'two logs' corelink logs 1 2
text 'log of a search' corelink logs echo

hold gate
await gate running
for size in b a c; do
    corelink run -d --name "order-$size" -- sh -c "echo $size >>order" --size "$size" >/dev/null
done
text 'queue' corelink jobs queued
text 'search of arguments' corelink jobs -q args:size=a
text 'GPU rows' corelink nodes --columns util
text 'no free GPU' corelink run --no-wait true
text 'reboot during a job' corelink may-restart
text 'reservation of a busy GPU' corelink reserve --for 1h
text 'later reservation of a busy GPU' silent corelink reserve --from 'in 2h' --for 1h
corelink release --all &>/dev/null
text 'wait for the queue' wait_and_release gate order-
text 'order' cat order

reserved_days() { corelink reserve --json --gpu 0 "$@" | jq '[.. | .until? // empty][0][:10]' | xargs -I{} date -d {} +%j; }
ends_tomorrow() { [[ $(reserved_days --from 'tomorrow 9:00' --until "$1") == "$(date -d tomorrow +%j)" ]]; }
text 'bare end' ends_tomorrow 18:00
corelink release --all &>/dev/null
text 'end tomorrow' ends_tomorrow 'tomorrow 18:00'
corelink release --all &>/dev/null

# A script that would go on with its next training.
# shellcheck disable=SC2016 # the script's variables
echo 'trap : TERM; for trial in 1 2; do touch started-$trial; sleep 5 && touch finished-$trial; done; exit 0' >trials
id=$(corelink run -d -- sh trials)
until [[ -e started-1 ]]; do sleep 0.1; done
text 'kill' silent corelink kill "$id"
text 'wait after a kill' corelink wait "$id"
text 'next trial after a kill' test -e finished-2
text 'wait after a time limit' corelink wait "$(corelink run -d --name limited --time 1s sleep 60)"

# These come last, because the releases use different numbers of IDs for them.
hold gate2
await gate2 running
stranded=$(corelink run -d --name stranded true)
is_same_id() { [[ $(corelink rerun --yes queued --node any) == "$stranded" ]]; }
text 'job that cannot move keeps its ID' is_same_id
text 'wait for the stranded job' silent wait_and_release gate2 stranded
text 'days and hours' output_of --time 1-12 -- echo limited
