package moldau.cli.race;

/// The loads of the cluster benchmark, which follow those of the OpenMessaging Benchmark.
enum ClusterLoad {
    RATE("cluster-rate"),
    LATENCY("cluster-latency"),
    FLUSH("cluster-flush"),
    LZ4("cluster-lz4"),
    ZSTD("cluster-zstd"),
    BACKLOG("cluster-backlog"),
    /// These two follow the other loads of warm brokers, which are busy for long after so many partitions are
    /// deleted.
    QUIET("cluster-quiet"),
    CONNECTIONS("cluster-connections"),
    COLD("cluster-cold");

    /// The name for `--only`.
    final String id;

    ClusterLoad(String id) {
        this.id = id;
    }
}
