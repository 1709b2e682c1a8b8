#!/bin/bash
# Uses the records and job files that the other scripts have left.
# shellcheck source=corelink-host/src/test/resources/user-scripts/facts.sh
source "${0%/*}/facts.sh"

await kept-running running
text 'kept queue' corelink jobs queued
text 'kept sweep' wait_and_release kept-running kept-
text 'kept log' corelink logs "$(corelink jobs -q kept-small)"
json 'kept records' corelink jobs --json failed lr-
text 'kept reruns' corelink rerun --yes failed lr-
touch fixed
id=$(corelink rerun "$(corelink jobs -q kept-large)")
json 'rerun of a kept file' corelink wait --json "$id"
text 'its new log' corelink logs "$id"
