#!/bin/bash
# Leaves a running job and queued ones.
# shellcheck source=corelink-host/src/test/resources/user-scripts/facts.sh
source "${0%/*}/facts.sh"

hold kept-running
for size in small large; do
    DATA=/kept corelink run -d --name "kept-$size" -- ./train $size >/dev/null
done
await kept-running running
