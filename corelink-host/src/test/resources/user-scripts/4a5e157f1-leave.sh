#!/bin/bash
# Leaves a failed sweep with a snapshot, and a queued one, in the project of 4a5e157f1.sh.
# shellcheck disable=SC2016 # The jobs expand their variables.
# shellcheck source=corelink-host/src/test/resources/user-scripts/facts.sh
source "${0%/*}/facts.sh"

cd project || exit
echo 'echo "first $1" >>"outputs/$1"; exit 3' >step.sh
# shellcheck disable=SC2046 # Several IDs.
corelink wait $(corelink run -d --snapshot --name 'crashed-{n}' --param n=1,2 -- sh step.sh 'crashed-{n}') >&2
(cd .. && hold kept-gate)
await kept-gate running
echo 'echo "queued $1" | tee -a "outputs/$1"' >step.sh
corelink run -d --snapshot --name 'kept-{n}' --param n=1,2 -- sh step.sh 'kept-{n}' >&2
echo 'echo "fixed $1" | tee -a "outputs/$1"' >step.sh
