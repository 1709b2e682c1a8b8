#!/bin/bash
# After SIGTERM, it takes four seconds to copy the checkpoint, which only counts if that succeeds.
copy() {
    local checkpoint=(saved-*)
    rm "${checkpoint[0]}" && tar -cf archive --checkpoint=1 --checkpoint-action=sleep=4 started && touch "${checkpoint[0]}"
    exit
}
trap copy TERM
python3 train.py
python3 train.py
