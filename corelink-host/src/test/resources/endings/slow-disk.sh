#!/bin/sh
# Holds up a copy that is under way until the training has exited, and for four seconds more.
[ ! -e uploaded ] || exit 0
until ls saved-* >/dev/null 2>&1; do sleep 1; done
sleep 4 && kill -0 "$PPID" && touch uploaded
