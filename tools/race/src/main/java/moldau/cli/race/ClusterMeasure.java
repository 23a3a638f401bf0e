package moldau.cli.race;

/// The metrics of the cluster benchmark. Each becomes a row of the report.
enum ClusterMeasure {
    RATE("highest rate", RaceLine.RATE_UNIT),
    CPU("CPU of the brokers", "s of CPU per GB"),
    CPU_WITH_COMPILERS("CPU of the brokers, with their compilers", "s of CPU per GB"),
    CPU_PER_RECORD("CPU of the brokers", "µs of CPU per record"),
    MEDIAN("producer to consumer, median", "ms"),
    P99("producer to consumer, p99", "ms"),
    P999("producer to consumer, p99.9", "ms"),
    DRAIN_RATE("the backlog's consumer", RaceLine.RATE_UNIT),
    PRODUCER_P99("producers' p99", "ms"),
    PRODUCER_SLOWDOWN("producers' p99, divided by that without a backlog", "times");

    final String text;
    final String unit;

    ClusterMeasure(String text, String unit) {
        this.text = text;
        this.unit = unit;
    }
}
