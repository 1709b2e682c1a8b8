# shellcheck shell=bash
# Turns what a script reads into lines of "STEP: FACT" that are the same in every run. A later release may add lines.

# text STEP COMMAND...: its exit code and output, without times and padding.
text() {
    local output
    output=$("${@:2}")
    echo "$1: exit code $?"
    output=$(sed -E "s|$HOME|~|g; s/([A-Z][a-z]{2} [0-9]+,? (at )?)?[0-9]{2}:[0-9]{2}/TIME/g; s/\b[0-9]+m\b/MINUTES/g; s/ +/ /g" <<<"$output")
    echo "$1: prints ${output//$'\n'/ | }"
}

# json STEP COMMAND...: its exit code, the lengths of its lists, and each field. One that varies only has its type.
json() {
    local output
    output=$("${@:2}")
    echo "$1: exit code $?"
    jq -rs --arg step "$1" '{lines: map(if .jobs then .jobs |= sort_by(.name) else . end)}
        | paths(type != "object") as $path | ($path | join(".")) as $name | getpath($path)
        | "\($step): \($name) \(if type == "array" then length
            elif $name | test("\\.(id|node|page|sweep|time|submitted|start|end|since|until|log|directory|[a-z]+Seconds)$") then type
            else tojson end)" | select($name | test("\\.(summary|resources)\\b") | not)' <<<"$output"
}

api() { curl -skfG -H "Authorization: Bearer $TOKEN" "https://127.0.0.1:8443/api/v1/$1" "${@:2}"; }

# Jobs that end within a second have no fixed order.
sorted() { "$@" | sort; }

names() { "$@" | jq -r '[.jobs[].name] | sort[]'; }

# output_of OPTION... -- COMMAND...: runs a detached job, and prints its log.
output_of() {
    local id
    id=$(corelink run -d "$@") || return
    corelink wait "$id" >/dev/null
    corelink logs "$id"
}

silent() { "$@" >/dev/null; }

# await SEARCH: polls until a job matches. Unlike wait, this doesn't count as having seen a result.
await() {
    local deadline=$((SECONDS + 30))
    until [[ $(names corelink jobs --json "$@") ]]; do
        ((SECONDS < deadline)) || exit 1
        sleep 0.2
    done
}

# hold NAME: submits a job that runs until the file NAME exists.
hold() { corelink run -d --name "$1" -- sh -c "timeout 120 sh -c 'until [ -e $1 ]; do sleep 0.1; done'" >/dev/null; }

# wait_and_release NAME ARGUMENT...: calls wait, and ends the job of hold once wait sleeps between two requests.
wait_and_release() { GATE=$1 PATH=$HOME/hooks:$PATH corelink wait "${@:2}"; }

mkdir -p hooks
cat >hooks/sleep <<'END'
#!/bin/sh
touch "$GATE"
exec /bin/sleep "$@"
END
cat >train <<'END'
#!/bin/sh
echo "training $1 on GPU $CUDA_VISIBLE_DEVICES${DATA:+ with $DATA}"
[ ! -e fixed ] || exit 0
case $1 in
    large) error='torch.OutOfMemoryError: CUDA out of memory. Tried to allocate 2.00 GiB' ;;
    invalid) error='ValueError: invalid rate' ;;
    *) exit 0 ;;
esac
printf 'Traceback (most recent call last):\n  File "train.py", line 1, in <module>\n%s\n' "$error" >&2
exit 1
END
chmod +x train hooks/sleep
set -o pipefail
