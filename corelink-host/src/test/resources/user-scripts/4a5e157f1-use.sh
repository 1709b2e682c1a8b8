#!/bin/bash
# Goes on with what 4a5e157f1-leave.sh has left, after an upgrade or a downgrade.
# shellcheck source=corelink-host/src/test/resources/user-scripts/facts.sh
source "${0%/*}/facts.sh"

without_ids() { "$@" | cut -d ' ' -f 2-; }

await kept-gate running
text 'queued snapshots' silent wait_and_release kept-gate kept-
cd project || exit
text 'their table' without_ids corelink logs --all --tail 1 kept- -gate
# shellcheck disable=SC2046 # Several IDs.
text 'reruns of snapshots' silent corelink wait $(corelink rerun --yes failed crashed-)
text 'their results' cat outputs/crashed-1 outputs/crashed-2 outputs/kept-1 outputs/kept-2
