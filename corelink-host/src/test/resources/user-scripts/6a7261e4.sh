#!/bin/bash
# Written from the manual of 0.03.1. It continues a50f5de9.sh.
# shellcheck source=corelink-host/src/test/resources/user-scripts/facts.sh
source "${0%/*}/facts.sh"

for search in failed oom ValueError succeeded name=lr-small,lr-large; do
    text "IDs of $search" sorted corelink jobs -q --since 1h "$search"
done
text 'long list' sorted corelink jobs --long lr-
text 'long search' sorted corelink jobs --long oom
json 'details' corelink jobs --json "$(corelink jobs -q lr-large)"

# A failure is there before wait is called. Only its name can select it.
corelink run -d --name early -- ./train large >/dev/null
await early failed
hold bloom
hold late
text 'wait for a name' wait_and_release bloom oom
text 'wait after an early failure' wait_and_release late early or late

# A timeout ends the first wait, so the script has no exit code yet.
corelink run -d --name slow-a -- ./train invalid >/dev/null
await slow-a failed
hold slow-b
mkfifo results
timeout 30 corelink wait slow- >results &
read -r _ <results
kill $!
wait
text 'wait after a timeout' wait_and_release slow-b slow-

touch fixed
text 'rerun by IDs' corelink wait "$(corelink rerun "$(sorted corelink jobs -q oom)")"
text 'rerun without --yes' sorted corelink rerun failed
text 'rerun of a cause' corelink rerun --yes ValueError
hold retry
json 'rerun' corelink rerun --yes --json failed lr-
text 'second rerun' corelink rerun --yes failed lr-
json 'wait for reruns' wait_and_release retry --json lr-
text 'log of a rerun' corelink logs "$(corelink jobs -q lr-large state:finished)"
rm fixed

recipe() {
    local id
    id=$(corelink run -d --name "$1" "${@:2}")
    text "recipe $1" corelink wait "$id"
    json "recipe $1 with JSON" corelink jobs --json "$id"
    text "log of recipe $1" corelink logs "$id"
}
recipe id -- printenv CORELINK_JOB_ID
recipe pipe -- bash -c './train invalid 2>&1 | tee train.log'
recipe pipefail -- bash -c 'set -o pipefail; ./train invalid 2>&1 | tee train.log'
recipe timeout -- timeout --kill-after 1m 0.1 sleep 60
recipe xargs -- sh -c 'echo small large | xargs -n 1 ./train'
DATA=unwanted recipe export --export none -- ./train small

json 'reserve' corelink reserve --json --for 1h
text 'run on a reserved GPU' corelink run --no-wait -- ./train small
text 'release' corelink release
