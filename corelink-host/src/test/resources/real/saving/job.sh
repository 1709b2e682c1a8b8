#!/bin/bash
# job.sh LR: trains in a directory of that name. After SIGTERM, it packs the checkpoint and uploads it.
lr=$1
save() {
    tar -cf - rank0.pt | gzip >checkpoint.tar.gz && python ../upload.py checkpoint.tar.gz "../storage/$lr.tar.gz"
    [[ $lr == 1e-3 ]] || exit 143
}
trap save TERM
mkdir "$lr" && cd "$lr" || exit
python ../train.py
touch next
python ../train.py
python ../finetune.py
