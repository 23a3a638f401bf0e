package moldau.broker.tier;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.log.LogTier;

/// One event loop's remote storage metrics, by topic and in total, under Apache Kafka's names. It is used on that loop.
final class TierMeters {
    static final Metric COPIES = meter("RemoteCopyRequestsPerSec", "Attempts to upload a segment to remote storage");
    static final Metric COPY_ERRORS = meter("RemoteCopyErrorsPerSec", "Failed uploads to remote storage");
    static final Metric COPIED_BYTES = meter("RemoteCopyBytesPerSec", "Bytes uploaded to remote storage");
    static final Metric FETCHES = meter("RemoteFetchRequestsPerSec", "Reads from remote storage");
    static final Metric FETCH_ERRORS = meter("RemoteFetchErrorsPerSec", "Failed reads from remote storage");
    static final Metric FETCHED_BYTES = meter("RemoteFetchBytesPerSec", "Bytes read from remote storage");
    static final Metric DELETIONS = meter("RemoteDeleteRequestsPerSec",
            "Attempts to delete a segment from remote storage");
    static final Metric DELETE_ERRORS = meter("RemoteDeleteErrorsPerSec", "Failed deletions from remote storage");
    static final Metric BEGINNINGS = meter("BuildRemoteLogAuxStateRequestsPerSec",
            "Attempts to build a new replica's state from remote storage");
    static final Metric BEGINNING_ERRORS =
            meter("BuildRemoteLogAuxStateErrorsPerSec",
                    "Failed attempts to build a new replica's state from remote storage");

    private static final List<Metric> METERS = List.of(COPIES, COPY_ERRORS, COPIED_BYTES, FETCHES, FETCH_ERRORS,
            FETCHED_BYTES, DELETIONS, DELETE_ERRORS, BEGINNINGS, BEGINNING_ERRORS);
    private static final Metric BYTES = gauge("RemoteLogSizeBytes", "Bytes in remote storage; reported by the leader");
    private static final Metric SEGMENTS = gauge("RemoteLogMetadataCount", "Segments in the remote log metadata");
    private static final Metric COPY_LAG = gauge("RemoteCopyLagBytes",
            "Bytes in closed segments that are not yet uploaded to remote storage");
    private static final Metric COPY_LAG_SEGMENTS = gauge("RemoteCopyLagSegments",
            "Closed segments that are not yet uploaded to remote storage");
    private static final Metric DELETE_LAG = gauge("RemoteDeleteLagBytes",
            "Bytes waiting to be deleted from remote storage");
    private static final Metric DELETE_LAG_SEGMENTS =
            gauge("RemoteDeleteLagSegments", "Segments waiting to be deleted from remote storage");

    private final long[] ofAll = new long[METERS.size()];
    private final Map<String, long[]> ofTopics = new HashMap<>();

    /// A leader partition's size in remote storage, and its backlogs of uploads and deletions.
    record Holdings(String topic, long bytes, int segments, LogTier.Backlog toCopy, LogTier.Backlog toDelete) {
        private void reportGauges(Readings to, String... tags) {
            to.value(BYTES, bytes, tags);
            to.value(SEGMENTS, segments, tags);
            to.value(COPY_LAG, toCopy.bytes(), tags);
            to.value(COPY_LAG_SEGMENTS, toCopy.segments(), tags);
            to.value(DELETE_LAG, toDelete.bytes(), tags);
            to.value(DELETE_LAG_SEGMENTS, toDelete.segments(), tags);
        }
    }

    private static Metric meter(String name, String help) {
        return Metric.meter("kafka.server", "BrokerTopicMetrics", name, help);
    }

    private static Metric gauge(String name, String help) {
        return Metric.gauge("kafka.server", "BrokerTopicMetrics", name, help);
    }

    void count(Metric meter, String topic, long more) {
        int at = METERS.indexOf(meter);
        ofAll[at] += more;
        ofTopics.computeIfAbsent(topic, _ -> new long[METERS.size()])[at] += more;
    }

    /// @param lives selects the topics that still exist; the metrics of the others are dropped
    /// @return a snapshot that may be reported on any thread
    Consumer<Readings> figures(List<Holdings> holdings, Predicate<String> lives) {
        ofTopics.keySet().removeIf(lives.negate());
        long[] totals = ofAll.clone();
        var topics = new TreeMap<String, long[]>();
        ofTopics.forEach((topic, counts) -> topics.put(topic, counts.clone()));
        return to -> {
            reportCounts(to, totals);
            topics.forEach((topic, counts) -> reportCounts(to, counts, "topic", topic));
            for (Holdings each : holdings) {
                each.reportGauges(to);
                each.reportGauges(to, "topic", each.topic);
            }
        };
    }

    private static void reportCounts(Readings to, long[] counts, String... tags) {
        for (int i = 0; i < counts.length; i++) to.count(METERS.get(i), counts[i], tags);
    }
}
