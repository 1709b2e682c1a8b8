#!/bin/bash
# Each default, order, selection and exit code that has changed since 0.03.3, as far as one node shows it, and its neighbors that haven't.
# shellcheck disable=SC2016 # The jobs expand their variables.
# shellcheck source=corelink-host/src/test/resources/user-scripts/facts.sh
source "${0%/*}/facts.sh"

# merged COMMAND...: for a script that reads both streams.
merged() { "$@" 2>&1; }

# kill_script NAME SCRIPT: kills it once it has created the file NAME, and waits for it.
kill_script() {
    local id
    id=$(corelink run -d --name "$1" -- bash -c "$2")
    until [[ -e $1 ]]; do sleep 0.1; done
    text "kill of $1" silent corelink kill "$id"
    text "wait for $1" timeout 30 corelink wait "$id"
    corelink kill --force "$id" &>/dev/null
}

ids=$(corelink run -d --name 'size-{size}' --param size=small,large --param seed=1..2 -- ./train '{size}' '{seed}')
text 'IDs of a sweep' echo "$ids"
sweep=sweep:${ids%%$'\n'*}
# shellcheck disable=SC2086 # Several IDs.
text 'wait for a sweep' merged corelink wait $ids
text 'table' merged corelink logs --all --tail 1 "$sweep"
json 'table with JSON' corelink logs --json --all --tail 1 "$sweep"
text 'list of a sweep' sorted corelink jobs "$sweep"
json 'list with JSON' corelink jobs --json "$sweep"
text 'successes' sorted corelink jobs -q "$sweep" succeeded
text 'all but successes' sorted corelink jobs -q "$sweep" -succeeded
touch fixed
reruns=$(corelink rerun --yes failed "$sweep" --args --batch 16)
text 'IDs of reruns' echo "$reruns"
# shellcheck disable=SC2086 # Several IDs.
silent corelink wait $reruns
text 'sweep after its reruns' sorted corelink jobs -q "$sweep"
text 'table after reruns' corelink logs --all --tail 1 "$sweep"
# shellcheck disable=SC2086 # Several IDs.
text 'table of reruns' corelink logs --tail 1 $reruns
text 'switch for two reruns' corelink rerun --arg --resume 1 2
silent corelink wait mine
rm fixed

text 'value like a range' corelink run -d --param years=1-5 -- echo '{years}'
text 'missing script' corelink run -d --param n=1,2 -- sh trian.sh '{n}'
text 'missing program' corelink run -d --param program=true,missing-program -- '{program}'
text 'dry run' merged corelink run -d --dry-run --param n=1,2 -- echo '{n}'
ids=$(corelink run -d --output shared.log --param n=1,2 -- echo 'result {n}')
# shellcheck disable=SC2086 # Several IDs.
silent corelink wait $ids
text 'one job of a shared log' corelink logs "${ids%%$'\n'*}"
text 'table of a shared log' corelink logs --all --tail 1 "sweep:${ids%%$'\n'*}"
text 'variables' output_of --export none -- sh -c 'env | cut -d = -f 1 | grep -v UUIDS | sort'

kill_script pipe 'sleep 1000 & touch pipe; sleep 1000 | tee pipe.log'
kill_script quick-trap 'trap "touch saved; exit 143" TERM; touch quick-trap; sleep 1000'
kill_script loop 'touch loop; while true; do sleep 1; done'
kill_script slow-trap 'trap "sleep 3 && touch uploaded; exit 143" TERM; touch slow-trap; sleep 1000'
text 'upload in a trap' test -e uploaded
kill_script deaf-loop 'trap : TERM; touch deaf-loop; for i in 1 2 3; do sleep 6; done'

hold gate
await gate running
queued=$(corelink run -d --name later true)
text 'edit' corelink edit "$queued" --time 1h --json
text 'running jobs of the API' names api jobs -d q=running
text 'busy GPU' corelink nodes
text 'wait for the queue' wait_and_release gate later
text 'reservation' silent corelink reserve --for 1h
text 'job on an own reservation' corelink run --no-wait printenv CUDA_VISIBLE_DEVICES
text 'release' silent corelink release --all
disks() { api cluster | jq -c '[.. | .disks? // empty | .[].mount | select(. == "/dev/shm")]'; }
text 'shared memory among the disks' disks

git init -q project && cd project || exit
printf '%s\n' outputs checkpoints >.gitignore
mkdir outputs lib
echo 'echo frozen' >lib/code.sh
git add . && git -c user.name=user -c user.email=user@localhost commit -qm start
copy_of() { output_of --snapshot -- sh -c "$1; printenv CORELINK_SNAPSHOT" 2>/dev/null; }
text 'ID of a snapshot' corelink run -d --snapshot true
copy=$(copy_of 'mkdir checkpoints; echo 1 | tee checkpoints/last outputs/result note >/dev/null')
text 'result in an ignored directory' cat outputs/result
text 'new file in the copy' cat "$copy/note"
text 'new ignored file in the copy' cat "$copy/checkpoints/last"
text 'new ignored file in the project' cat checkpoints/last
text 'status of the project' git status --porcelain
text 'same copy for the same code' test "$(copy_of true)" = "$copy"
git checkout -qb other
text 'file of an earlier job on another branch' output_of --snapshot -- cat note
text 'commit in the copy' test "$(output_of --snapshot -- git rev-parse HEAD 2>/dev/null)" = "$(git rev-parse HEAD)"
relative() { "$@" | sed -E 's|\.corelink-snapshots/[^/:]+|COPY|g'; }
text 'paths without variables' relative output_of --snapshot -- sh -c 'echo "${PYTHONPATH-unset} ${VIRTUAL_ENV-unset}"'
PYTHONPATH=$PWD/lib:/opt/lib text 'own PYTHONPATH' relative output_of --snapshot -- printenv PYTHONPATH
text 'typed path of a result' output_of --snapshot -- sh -c 'echo 2 >"$0"; cat "$0"' "$PWD/outputs/typed"
text 'typed result in the project' cat outputs/typed
text 'foreground snapshot' corelink run --snapshot sh lib/code.sh
