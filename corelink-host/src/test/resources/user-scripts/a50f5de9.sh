#!/bin/bash
# Written from the manual of 0.03.0, for a node with one GPU.
# shellcheck source=corelink-host/src/test/resources/user-scripts/facts.sh
source "${0%/*}/facts.sh"

text 'foreground try' corelink run --name first-try -- ./train invalid
await first-try failed
hold first-sweep
text 'sweep after a foreground try' wait_and_release first-sweep mine

id=$(corelink run -d --name second-try -- ./train invalid)
json 'awaited try' corelink wait --json "$id"
text 'its log' corelink logs --tail 2 "$id"
json 'its log file' corelink logs --json "$id"
hold second-sweep
text 'sweep after an awaited try' wait_and_release second-sweep mine

# The user reads why a try has failed, and checks the fix before the sweep.
text 'followed try' corelink logs -f "$(corelink run -d --name third-try -- ./train invalid)"
await third-try failed
text 'fixed try' corelink wait "$(corelink run -d --name third-fix -- ./train small)"
hold third-sweep
text 'sweep after a fixed try' wait_and_release third-sweep mine

hold night
for size in small large invalid; do
    text "submit $size" corelink run -d --name "lr-$size" -- DATA=/scratch ./train $size
done
json 'submit with JSON' corelink run -d --json --node any --name zoom --output zoom.log -- ./train small
id=$(corelink run -d --name mistake -- ./train small)
await night running
text 'queue' corelink jobs queued
json 'queue with JSON' corelink jobs --json queued
text 'no free GPU' corelink run --no-wait -- true
text 'kill without --yes' corelink kill mine queued
json 'cancel' corelink kill --json "$id"
text 'wait for a cancelled job' corelink wait "$id"
text 'sweep with failures' wait_and_release night mine
text 'own log' cat zoom.log
text 'nothing to wait for' corelink wait mine
text 'nothing to kill' corelink kill --yes mine queued

id=$(corelink run -d --name endless -- sh -c 'touch started; exec sleep 120')
timeout 30 sh -c 'until [ -e started ]; do sleep 0.1; done'
text 'kill' corelink kill "$id"
json 'wait for a killed job' corelink wait --json "$id"

text 'morning' sorted corelink jobs failed
json 'morning with JSON' corelink jobs --json lr-
json 'morning in the API' api jobs -d q=lr-
for search in failed finished stopped oom 'failed -oom' ValueError succeeded killed 'exit code 1' '"out of GPU memory"'; do
    text "search $search" names corelink jobs --json -- "$search"
    text "API search $search" names api jobs --data-urlencode "q=$search"
done
text 'piped search' sorted corelink jobs oom

text 'too many GPUs' corelink run -n 2 -- true
text 'invalid time' corelink run --for 30 -- true
text 'unknown command' corelink run -d -- no-such-command
text 'unknown script' corelink wait "$(corelink run -d -- bash no-such-script.sh)"
text 'unknown job' corelink logs 999
