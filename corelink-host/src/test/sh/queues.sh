# shellcheck shell=bash disable=SC2016,SC2034
# The queues of the benchmarks, and what they use. Everything is in a temporary directory, which is also the current one.

readonly QUEUES=(CoreLink pueue Slurm task-spooler)
declare -A daemons

# start_server [OPTION...]
# shellcheck disable=SC2120 # Only some benchmarks pass options.
start_server() {
    LD_LIBRARY_PATH=$directory "$CORELINK" serve --port 8443 --interface lo --data "$directory/data" --hostname bench "$@" &>>"$directory/log" &
    daemons[CoreLink]=$!
    until [[ $("$CORELINK" nodes free 2>/dev/null </dev/null) == *H200* ]]; do
        kill -0 $! || { cat "$directory/log" >&2 && exit 1; }
        sleep 0.5
    done
}

stop_server() { kill "${daemons[CoreLink]}" && { wait "${daemons[CoreLink]}" || true; }; }

start_corelink() {
    gcc -shared -fPIC -o libnvidia-ml.so.1 "$HERE/../../../../corelink-webapp/src/test/resources/fake/nvml.c" -ldl
    printf '%s\n' 'driver 570.86.10' 'cuda 12080' 'count 1' 0.{'name NVIDIA H200','uuid GPU-0','util.gpu 0','processes 0','memory.used 0'} \
        "0.memory.total $((141 << 30))" >machine
    start_server
}

# Debian's packages are laid over /usr, which only this mount namespace sees.
unpack_packages() {
    local package program
    mkdir -p packages/usr/sbin
    for package in "$PROGRAMS"/{slurm,task-spooler}/debian/*.deb "$PROGRAMS"/systemd/debian/{openssh,libwrap}*.deb; do
        [[ ! -e $package ]] || dpkg-deb --extract "$package" packages
    done
    for program in packages/usr/sbin/*-wlm; do ln -s "${program##*/}" "${program%-wlm}"; done
    mount -t overlay overlay -o "lowerdir=$directory/packages/usr:/usr" /usr
}

# The node has one CPU. It's in no default place, so CoreLink doesn't take this host for one of Slurm's.
start_slurm() {
    export SLURM_CONF=$directory/slurm.conf SLURMD_OOM_ADJ=0 SLURMSTEPD_OOM_ADJ=0
    mkdir state spool
    head -c 256 /dev/urandom >munge.key
    cat >slurm.conf <<END
ClusterName=bench
SlurmctldHost=$(hostname -s)(127.0.0.1)
AuthInfo=socket=$directory/munge.socket
StateSaveLocation=$directory/state
SlurmdSpoolDir=$directory/spool
SlurmctldPidFile=$directory/slurmctld.pid
SlurmdPidFile=$directory/slurmd.pid
ProctrackType=proctrack/linuxproc
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SlurmdParameters=config_overrides
MailProg=/bin/true
NodeName=bench NodeAddr=127.0.0.1 CPUs=1 Gres=gpu:1
GresTypes=gpu
PartitionName=all Nodes=bench Default=YES
END
    echo 'Name=gpu File=/dev/full' >gres.conf
    # Slurm resolves no address on a host that only has loopback.
    ip link add bench type veth peer name peer
    ip address add 10.77.0.1/24 dev bench
    # Its steps leave their parents. As the first process of a namespace, this shell adopts them.
    unshare --pid --fork --kill-child --mount-proc bash -c 'munged --foreground --force --key-file=munge.key --socket="$PWD/munge.socket" \
        --seed-file=munge.seed --pid-file=munge.pid & sleep 1; slurmctld -D & slurmd -D -N bench & wait' &>slurm.log &
    daemons[Slurm]=$!
    for _ in {1..60}; do
        [[ $(sinfo -h -o %T 2>/dev/null) != idle ]] || return 0
        sleep 1
    done
    cat slurm.log >&2
    exit 1
}

# start_sshd NAME ADDRESS [COMMAND...]: root may log in with a new key, and without its own startup files. Only this mount namespace sees the changes to /etc and /run.
start_sshd() {
    if [[ ! -e key ]]; then
        mkdir etc etc.work
        mount -t overlay overlay -o "lowerdir=/etc,upperdir=$directory/etc,workdir=$directory/etc.work" /etc
        mount -t tmpfs -o mode=755 tmpfs /run
        mkdir -p /run/sshd /etc/ssh
        id sshd &>/dev/null || useradd --system sshd
        ssh-keygen -q -t ed25519 -N '' -f key
        printf '%s\n' "IdentityFile $directory/key" "UserKnownHostsFile $directory/hosts" 'StrictHostKeyChecking no' >/etc/ssh/ssh_config
    fi
    printf '%s\n' "Host $1" "HostName $2" >>/etc/ssh/ssh_config
    "${@:3}" /usr/sbin/sshd -f /dev/null -h "$directory/key" -o "AuthorizedKeysFile $directory/key.pub" -o StrictModes=no -o UsePAM=yes \
        -o "SetEnv PATH=${CORELINK%/*}:$PATH XDG_STATE_HOME=$directory HOME=$directory"
}

remove_directory() {
    findmnt --list --noheadings --output TARGET | { grep "^$directory/" || true; } | xargs -r umount --lazy
    rm -rf "$directory"
}

enter_directory() {
    directory=$(mktemp -d)
    (($$ == 1)) || { echo "This needs a PID namespace of its own." >&2 && exit 2; }
    # In that namespace, these are only the benchmark's processes.
    trap '{ kill -9 -1 || true; wait; } 2>/dev/null; remove_directory' EXIT
    cd "$directory" || exit
    umask 077
    export HOME=$directory XDG_STATE_HOME=$directory XDG_RUNTIME_DIR=$directory TMPDIR=$directory TS_SOCKET=$directory/tsp.socket TS_MAXCONN=1000
    ip link set lo up
}

start_queues() {
    local queue
    enter_directory
    printf '%s\n' '#!/bin/bash' 'echo "${EPOCHREALTIME/[.,]/}" >>"$1.starts"; read -r <"$1.end"; echo "${EPOCHREALTIME/[.,]/}" >>"$1.ends"' >job
    chmod +x job
    for queue in "${QUEUES[@]}"; do mkfifo "$queue.end"; done
    start_corelink
    unpack_packages
    start_slurm
    "$PROGRAMS/pueue/conda-forge/bin/pueued" &>pueue.log &
    daemons[pueue]=$!
    until "$PROGRAMS/pueue/conda-forge/bin/pueue" status &>/dev/null; do sleep 0.2; done
}

stop_other_queues() {
    local queue
    for queue in "${QUEUES[@]:1}"; do processes "$queue" | xargs kill -9 || true; done 2>/dev/null
    wait "${daemons[pueue]}" "${daemons[Slurm]}" 2>/dev/null || true
}

# submit QUEUE
submit() {
    case $1 in
        CoreLink) "$CORELINK" run -d -- ./job "$1" ;;
        CoreLink+Slurm) "$CORELINK" run -d -- ./job Slurm ;;
        caller) on_caller "$CORELINK" run -d --node any -- ./job CoreLink ;;
        pueue) "$PROGRAMS/pueue/conda-forge/bin/pueue" add -- ./job "$1" ;;
        Slurm) sbatch -o /dev/null ./job "$1" ;;
        task-spooler) tsp ./job "$1" ;;
    esac </dev/null >/dev/null 2>>submit.log || { cat submit.log >&2 && exit 1; }
}

# processes QUEUE: its daemon, the processes that its submitters have left, and all their descendants.
processes() {
    local roots=${daemons[$1]-} level
    case $1 in
        CoreLink) roots+=" $(pgrep -x corelink-runner)" ;;
        CoreLink+Slurm) roots="${daemons[CoreLink]} ${daemons[Slurm]}" ;;
        caller) roots+=" $(pgrep -x ssh)" ;;
        all) roots=1 ;;
        task-spooler) roots=$(pgrep -x tsp) ;;
    esac
    level=$(xargs <<<"$roots")
    while [[ $level ]]; do
        tr ' ' '\n' <<<"$level"
        level=$(pgrep -d ' ' -P "${level// /,}" || true)
    done | sort -u
}

# cpu QUEUE: milliseconds, including those of children that have exited. The kernel's ticks would hide a process that has hardly run.
cpu() {
    processes "$1" | awk '{
        if ((getline line <("/proc/" $1 "/stat")) <= 0) next
        close("/proc/" $1 "/stat")
        sub(/.*\) /, "", line)
        split(line, field)
        getline exact <("/proc/" $1 "/schedstat")
        close("/proc/" $1 "/schedstat")
        total += (field[18] == 1 ? exact / 1e6 : 10 * (field[12] + field[13])) + 10 * (field[14] + field[15])
    } END { printf "%d", total }'
}

# pss QUEUE: proportional memory in MiB.
pss() { processes "$1" | sed 's|.*|/proc/&/smaps_rollup|' | xargs awk '/^Pss:/ { total += $2 } END { printf "%d", total / 1024 + 0.5 }'; }

# compare WHAT VALUE UNIT REFERENCE-NAME REFERENCE
compare() {
    awk -v what="$1" -v value="$2" -v unit="$3" -v name="$4" -v reference="$5" \
        'BEGIN { printf "%-48s %7.1f %-4s %5.2f times %s (%.1f %s)\n", what, value, unit, value / reference, name, reference, unit }'
}

# fill QUEUE COUNT: submits jobs, and prints the CPU time of each in milliseconds, for the submitter and all processes of the queue.
fill() {
    local before TIMEFORMAT='%3U %3S' submitter
    before=$(cpu "$1")
    submitter=$({ time for ((i = 0; i < $2; i++)); do submit "$1"; done; } 2>&1)
    awk -v own="$submitter" -v others=$(($(cpu "$1") - before)) -v count="$2" \
        'BEGIN { split(own, seconds); printf "%.1f", (1000 * (seconds[1] + seconds[2]) + others) / count }'
}
