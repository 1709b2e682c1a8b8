#!/bin/bash
# The same as 4a5e157f1.sh for two nodes, with either queue. An admin runs it on ws1, with the package unpacked in /srv/app.
# shellcheck disable=SC2016 # The jobs expand their variables.
# shellcheck source=corelink-host/src/test/resources/user-scripts/cluster-facts.sh
source "${0%/*}/cluster-facts.sh"

# nodes_of OPTION...: submits a sweep, and prints the node of each job.
nodes_of() { corelink run -d --name 'placed-{n}' "$@" | cut -d / -f 1; }

# finish OPTION...: runs detached jobs to their end.
finish() {
    local ids
    ids=$(corelink run -d "$@") || return
    # shellcheck disable=SC2086 # Several IDs.
    quiet timeout 120 corelink wait $ids
}

clear_queues() {
    quiet corelink kill --yes mine
    await_gpus 8 free
}

text 'setup' setup
await_gpus 8 free
# How many each gets depends on timing with 0.03.3.
text 'nodes of a sweep' eval 'nodes_of --node any --param n=1..10 -- sleep 1000 | sort -u'
text 'kill of a sweep' quiet corelink kill --yes placed
clear_queues
text 'search that matches nothing' timeout 5 corelink kill --yes nothing
text 'rerun that matches nothing' timeout 5 corelink rerun --yes nothing

quiet sudo install /bin/true /usr/local/bin/only-here
text 'any node, where one lacks the program' nodes_of --node any --param n=1..6 -- only-here
text 'named node that lacks the program' nodes_of --node ws2 --param n=1..2 -- only-here
text 'listed node that lacks the program' nodes_of --node ws1,ws2 --param n=1..6 -- only-here
clear_queues

quiet corelink reserve --gpu 0 --from 'in 1h' --for 1h
text 'GPU beside an own later reservation' corelink run --time 2h printenv CUDA_VISIBLE_DEVICES
text 'GPU beside a later reservation of a colleague' sudo -iu ben corelink run --time 2h printenv CUDA_VISIBLE_DEVICES
quiet corelink release --all

sudo install -d -o "$USER" /srv/own
on_ws2 install -d -o "$USER" /srv/own
ssh ws2 git init -q /srv/own
cd /srv/own && git init -q || exit
printf '%s\n' outputs checkpoints data >.gitignore
mkdir outputs checkpoints data
touch outputs/earlier checkpoints/earlier data/earlier
echo 'test ! -e data && echo 1 | tee outputs/result >note' >save.sh
id=$(corelink run -d --snapshot --node ws2 sh save.sh 2>~/advice)
text 'clone without the directory for results' quiet corelink wait "$id"
text 'printed rsync' quiet eval "$(grep -o 'rsync -.*' ~/advice)"
text 'collected files' cat .corelink-snapshots/*.from-ws2/{outputs/result,note}

# The second job keeps the first one's checkpoint in their copy.
echo 'if [ "$1" = 2 ]; then sleep 1000; fi; echo step >>checkpoints/last; wc -l <checkpoints/last; exit 3' >train.sh
first=$(corelink run -d --snapshot --node ws2 --param n=1,2 -- sh train.sh '{n}' | sed -n 1p)
quiet corelink wait "$first"
echo '# fixed' >>train.sh
second=$(corelink rerun "$first")
quiet corelink wait "$second"
text 'steps of a rerun on that node' corelink logs --tail 1 "$second"
cd || exit
clear_queues

text 'setup of Slurm' setup --queue slurm
text 'IDs in Slurm' nodes_of --node any --param n=1..3 -- true
text 'job in Slurm' finish --node any -- sh -c 'echo "$CUDA_VISIBLE_DEVICES" >gpus'
text 'its GPU' grep -c '^[0-9]$' gpus
text 'foreground job in Slurm' corelink run --node ws2 --no-wait hostname
limit_of() { squeue --noheader --format=%l "--jobs=$(corelink run -d --node any "$@" sleep 1000 | sed -n '1s|.*/||p')" | tr : .; }
text 'limit of a job' limit_of
text 'limit of a job of a sweep' limit_of --name '{n}' --param n=1,2
text 'own limit of a job of a sweep' limit_of --time 1h --name '{n}' --param n=1,2
text 'jobs in squeue' eval 'squeue --noheader --format=%j | sort'
text 'kill in Slurm' quiet corelink kill --yes mine
mkdir shared && cd shared && git init -q && echo 'echo frozen >../result' >step.sh || exit
on_ws2 systemctl stop ssh.socket ssh &>/dev/null
text 'snapshot in a shared directory without SSH' finish --snapshot --node ws2 sh step.sh
