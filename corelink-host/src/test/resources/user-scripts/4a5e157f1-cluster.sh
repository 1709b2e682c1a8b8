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

echo 'Port 9' >>~/.ssh/config
text 'any node, where SSH fails' nodes_of --node any --param n=1..6 -- true
text 'listed node where SSH fails' nodes_of --node ws1,ws2 --param n=1..6 -- true
sed -i '/^Port 9/d' ~/.ssh/config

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

# Only this node has an environment, and only the default one.
PATH=$PATH:/mnt/conda/conda-forge/bin
mkdir -p ~/channel/{noarch,linux-64}
echo '{"packages": {}}' | quiet tee ~/channel/{noarch,linux-64}/repodata.json
printf '%s\n' '[workspace]' "channels = ['$HOME/channel']" "platforms = ['linux-64']" 'conda-pypi-map = {}' '[environments]' {gpu,test}' = []' >pixi.toml
printf '%s\n' .pixi .venv version.py >>.gitignore
echo 'test -d "$CONDA_PREFIX/conda-meta"' >installed.sh
quiet pixi install
text 'environment of pixi' finish --snapshot pixi run sh installed.sh
text 'environment that pixi must install' finish --snapshot pixi run -e gpu sh installed.sh
echo 'pixi run -e test sh installed.sh' >choose.sh
text 'environment that a script chooses' finish --snapshot sh choose.sh
text 'node on which pixi must install' finish --snapshot --node ws2 "$(command -v pixi)" run sh installed.sh

mkdir -p src/lab ~/first
echo 'from lab.version import VERSION' >src/lab/__init__.py
echo 'VERSION = 1' >src/lab/version.py
echo 'SOURCE = "project"' >src/settings.py
echo 'SOURCE = "own path"' >~/first/settings.py
/mnt/conda/conda-forge/bin/python -m venv --without-pip .venv
echo "$PWD/src" >.venv/lib/python3.12/site-packages/lab.pth
PYTHONPATH=~/first text 'editable install with an ignored module' \
    corelink run --snapshot .venv/bin/python -c 'import lab, settings; print(lab.VERSION, settings.SOURCE)'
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

on_ws2 groupmod --gid 4321 ben
text 'later setup with different GIDs' setup

quiet sudo scontrol update NodeName=ws2 State=DOWN Reason=test
text 'any node, where one is down in Slurm' finish --node any true
text 'job that waits for that node' nodes_of --node ws2 true
text 'that node without waiting' corelink run --node ws2 --no-wait true
quiet corelink kill --yes mine
quiet sudo scontrol update NodeName=ws2 State=RESUME

sleep 1000 &>/dev/null &
sudo sed -i "s/^0.memory.used .*/0.memory.used $((8 << 30))\n0.process.0 $! C $((8 << 30))/" /usr/lib/stand-in-nvml/machine
await_gpus 3 free ws1
text 'job beside a notebook' finish -- sh -c 'echo "$SLURM_JOB_GPUS" >gpus'
text 'GPU beside a notebook' cat gpus
text 'own jobs beside a notebook' names corelink jobs --json mine running
text 'loop until squeue is empty' timeout 90 sh -c 'while squeue --noheader --me | grep -q .; do sleep 1; done'
kill $!

mkdir shared && cd shared && git init -q && echo 'echo frozen >../result' >step.sh || exit
on_ws2 systemctl stop ssh.socket ssh &>/dev/null
text 'snapshot in a shared directory without SSH' finish --snapshot --node ws2 sh step.sh
