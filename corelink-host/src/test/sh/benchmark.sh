# shellcheck shell=bash
# Measures whole gossip clusters, and the console, in the sandbox. To be sourced, after tests.sh.

cluster_benchmark() {
    prepare_peers "$@"
    build -q -pl corelink-gossip -Pcluster-benchmark package \
        -Dbenchmark.jvm="$TEST_JVM" -Dcluster="$*"
}

# console_benchmark CLASS [OPTION...]
console_benchmark() {
    # The installed application, which has a cache of classes.
    build_application
    build -q -pl corelink-webapp -am -Pconsole-benchmark \
        package -DskipTests -Dbenchmark.jvm="$TEST_JVM" -Dbenchmark.class="$1" -Dconsole="${*:2}"
}

# queue_benchmark [JOBS]
queue_benchmark() {
    local name
    build_application
    "$ROOT/corelink-host/src/test/sh/fetch-programs" "$ROOT/target/programs" systemd task-spooler pueue slurm
    for name in queue submit sweep nodes table snapshot; do
        unshare --net --mount --pid --fork --kill-child --mount-proc \
            "$ROOT/corelink-host/src/test/sh/benchmark-$name" "$ROOT/corelink-host/target/corelink" "$ROOT/target/programs" "$@"
    done
}

# command_benchmark [NODES [RUNS]]
command_benchmark() {
    build_application
    unshare --net "$ROOT/corelink-host/src/test/sh/benchmark-commands" "$ROOT/corelink-host/target/corelink" "$@"
    unshare --net --pid --fork --kill-child --mount-proc "$ROOT/corelink-host/src/test/sh/benchmark-page" "$ROOT/corelink-host/target/corelink"
}
