#!/bin/bash
# The same as 7349f959.sh for setup and for two nodes. An admin runs it on ws1, with the package unpacked in /srv/app.
# shellcheck source=corelink-host/src/test/resources/user-scripts/cluster-facts.sh
source "${0%/*}/cluster-facts.sh"

readonly ALERTS=/var/lib/corelink/data/ws1/alerts COPIED_ALERTS=/var/lib/corelink/data/ws2/alerts ISSUED=/var/lib/corelink/issued

# node_of OPTION...: submits a job, and prints the node that got it.
node_of() { corelink run -d --name placed "$@" | cut -d / -f 1; }

# These are the ports that the check of 0.03.2 has opened.
for rule in OpenSSH 443/tcp 47100:47101/udp; do quiet sudo ufw allow "$rule"; done
quiet sudo ufw --force enable
text 'setup behind a firewall' setup
quiet sudo ufw disable
text 'setup' setup

echo 'wait down 20s' | quiet sudo sh -c "umask 077; cat >$ALERTS"
quiet sudo ufw --force enable
text 'setup after the ports for joining were closed' setup
text 'check after the ports for joining were closed' quiet sudo corelink check
quiet sudo ufw disable
text 'alert settings on the other node' on_ws2 grep -qs 20s "$COPIED_ALERTS"
echo 'wait down 30s' | on_ws2 sh -c "umask 077; cat >$COPIED_ALERTS"
text 'setup with different alert settings' setup
text 'own alert settings' on_ws2 cat "$COPIED_ALERTS"

await_gpus 8 free
text 'job on the other node' corelink run -d --node ws2 --name far sh -c 'sleep 1000' --size a
await far running
text 'search of arguments on the other node' corelink jobs -q args:size=a
text 'search that matches nothing' corelink kill --yes nothing
text 'kill on the other node' quiet corelink kill --yes far

quiet corelink run -d -n 4 --name filler sleep 1000
quiet corelink run -d -n 4 --name filler sleep 1000
await_gpus 4 free ws2
await_gpus 0 free ws1
text 'any node' node_of --node any true
mkdir read-only
on_ws2 mount --bind -o ro "$PWD/read-only" "$PWD/read-only"
(cd read-only && text 'any node, where one cannot write' node_of --node any true)
(cd read-only && text 'named node that cannot write' node_of --node ws2 true)
on_ws2 umount --lazy "$PWD/read-only"

sudo install -d -o "$USER" /srv/own
on_ws2 install -d -o "$USER" /srv/own
echo 'echo ws1' >/srv/own/train.sh
echo 'echo ws2' | quiet on_ws2 tee /srv/own/train.sh
(cd /srv/own && text 'node with another script' corelink run --node ws2 sh train.sh)

await_gpus 4 free ws2
quiet on_ws2 -u ben corelink reserve --node ws2 --gpu 0-3 --for 3d
await_gpus 0 free
text 'any node, where one is reserved for days' node_of --node any true
quiet corelink kill --yes mine

# After a restore from an old backup, the CA has no record of the other node.
sudo sh -c "mkdir /root/issued && mv $ISSUED/ws2* /root/issued" || exit
text 'setup of a node that the CA has forgotten' setup
text 'renewal after that setup' quiet on_ws2 corelink regen-cert
sudo cp -anT /root/issued "$ISSUED"

lost=$(corelink run -d --node ws2 --name lost sleep 1000)
await lost queued
corelink wait "$lost" >&2 &
waiter=$!
quiet on_ws2 sh -c 'systemctl stop corelink && dpkg --purge corelink && rm -r /var/lib/corelink'
text 'setup of a reinstalled node' setup
# Gossip lists the former installation for another minute.
await_gpus 4 node:ws2
timeout 20 tail --pid "$waiter" -f /dev/null || kill "$waiter"
wait "$waiter"
echo "wait for a job of the reinstalled node: exit code $?"

quiet sudo corelink evict ws2
# As long as it still counts as online, 0.03.2 reports a success.
await_gpus 4 offline
text 'setup after an eviction' setup
