package moldau.broker.metrics;

import java.util.List;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;

/// How far the followers of one event loop are behind their leaders, at one moment.
///
/// @param fetcher the client id of the event loop's fetchers
/// @param failed partitions that have not been replicated for ten seconds because of errors
/// @param requests fetch requests since the start
/// @param bytes of records fetched since the start
/// @param rates the fetches per second that each fetcher with partitions has lately completed
public record FollowerFigures(
        String fetcher, List<Lag> lags, int failed, long requests, long bytes, List<Double> rates) {
    private static final String SERVER = "kafka.server";
    private static final Metric MAX_LAG = Metric.gauge(SERVER, "ReplicaFetcherManager", "MaxLag",
            "Largest lag of a follower on this broker behind its leader's high watermark, in records");
    private static final Metric MIN_RATE = Metric.gauge(SERVER, "ReplicaFetcherManager", "MinFetchRate",
            "Fetches per second of this broker's slowest replica fetcher; 0 if it follows no partition");
    private static final Metric FAILED = Metric.gauge(SERVER, "ReplicaFetcherManager", "FailedPartitionsCount",
            "Followers on this broker whose fetches have been failing for ten seconds or more");
    private static final Metric LAG = Metric.gauge(SERVER, "FetcherLagMetrics", "ConsumerLag",
            "Lag of a follower behind the high watermark that its leader last reported, in records");
    private static final Metric REQUESTS = Metric.meter(SERVER, "FetcherStats", "RequestsPerSec",
            "Fetch requests that followers on this broker sent");
    private static final Metric BYTES = Metric.meter(SERVER, "FetcherStats", "BytesPerSec",
            "Bytes of records that followers on this broker fetched");

    public record Lag(String topic, int partition, long records) {}

    /// Takes all event loops at once, because readings are added up and a maximum must not be.
    ///
    /// @param isWhole whether every event loop responded; otherwise the totals are unknown
    public static void tell(List<FollowerFigures> loops, boolean isWhole, Readings to) {
        long most = 0;
        int failed = 0;
        for (FollowerFigures loop : loops) {
            for (Lag each : loop.lags) {
                most = Math.max(most, each.records);
                to.value(LAG, each.records, "clientId", loop.fetcher, "topic", each.topic,
                        "partition", Integer.toString(each.partition));
            }
            failed += loop.failed;
            to.count(REQUESTS, loop.requests, "clientId", loop.fetcher);
            to.count(BYTES, loop.bytes, "clientId", loop.fetcher);
        }
        if (!isWhole) return;
        to.value(MAX_LAG, most, "clientId", "Replica");
        to.value(MIN_RATE, loops.stream().flatMap(each -> each.rates.stream()).min(Double::compare).orElse(0.0),
                "clientId", "Replica");
        to.value(FAILED, failed, "clientId", "Replica");
    }
}
