# shellcheck shell=bash
# What the scripts for two nodes have in common.
# shellcheck source=corelink-host/src/test/resources/user-scripts/facts.sh
source "${0%/*}/facts.sh"

quiet() { "$@" >&2; }

# shellcheck disable=SC2120 # Only some scripts have options.
setup() {
    local command=/srv/app/opt/corelink/bin/corelink
    CORELINK_COMMAND=$command quiet "$command" setup --yes --package /srv/corelink.deb "$@" ws1 ws2
}

# shellcheck disable=SC2029 # The words are quoted for the other shell.
on_ws2() { ssh ws2 sudo "${@@Q}"; }

# await_gpus COUNT SEARCH...
await_gpus() {
    local deadline=$((SECONDS + 120))
    until (($(corelink nodes --json "${@:2}" | jq '.rows | length') == $1)); do
        ((SECONDS < deadline)) || exit 1
        sleep 0.5
    done
}
