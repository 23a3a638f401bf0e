package moldau.cli.race;

/// The loads of the cluster benchmark, which follow those of the OpenMessaging Benchmark.
enum ClusterLoad {
    RATE("cluster-rate"),
    LATENCY("cluster-latency"),
    FLUSH("cluster-flush"),
    LZ4("cluster-lz4"),
    ZSTD("cluster-zstd"),
    BACKLOG("cluster-backlog"),
    /// `QUIET` and `CONNECTIONS` run after the other warm loads, because deleting their many partitions keeps the
    /// brokers busy for a long time.
    QUIET("cluster-quiet"),
    CONNECTIONS("cluster-connections"),
    COLD("cluster-cold");

    /// The name for `--only`.
    final String id;

    ClusterLoad(String id) {
        this.id = id;
    }
}
