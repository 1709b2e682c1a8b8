# Prepares a test host for Docker, Podman or containerd. Writes /root/image.tar, the image localhost/work:1 in the format of "docker save".
# It has BusyBox, and the command "idle [SECONDS]", which waits and exits at SIGTERM even as process 1.
cd "$(mktemp -d)"
mkdir -p root/{bin,etc,tmp}
chmod 1777 root/tmp
cp /bin/busybox root/bin
for applet in $(busybox --list); do [ -e "root/bin/$applet" ] || ln -s busybox "root/bin/$applet"; done
printf '%s\n' '#!/bin/sh' 'trap "exit 143" TERM INT' 'sleep "${1:-86400}" &' 'wait' >root/bin/idle
chmod 755 root/bin/idle
tar -C root -cf layer.tar .
cat >config.json <<END
{"os": "linux", "architecture": "$(dpkg --print-architecture)", "config": {"Cmd": ["idle"], "Env": ["PATH=/bin"]},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum layer.tar | cut -d ' ' -f 1)"]}}
END
echo '[{"RepoTags": ["localhost/work:1"], "Config": "config.json", "Layers": ["layer.tar"]}]' >manifest.json
tar -cf /root/image.tar config.json layer.tar manifest.json

# The runtimes' overlay file systems can't be stacked on that of the host.
for directory in /var/lib/{containerd,containers,docker}; do
    mkdir -p "$directory"
    mountpoint -q "$directory" || mount -t tmpfs -o mode=711 tmpfs "$directory"
done
# Their services would load a kernel module, and ask for limits that this machine may not grant.
for unit in containerd docker; do
    mkdir -p "/etc/systemd/system/$unit.service.d"
    printf '%s\n' '[Service]' ExecStartPre= OOMScoreAdjust=0 "LimitNOFILE=$(ulimit -Hn)" >"/etc/systemd/system/$unit.service.d/test.conf"
done
systemctl daemon-reload
