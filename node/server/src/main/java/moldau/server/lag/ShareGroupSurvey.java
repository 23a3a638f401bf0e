package moldau.server.lag;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import moldau.base.Containment;
import moldau.base.os.JobGuard;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.server.client.NodeConnection;
import moldau.server.client.NodeConnection.Job;
import moldau.state.cluster.ClusterImage;
import moldau.status.GroupPosition;
import moldau.status.LagCount;
import moldau.status.MemberFetches;
import moldau.status.PartitionLag;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Measures this node's share groups. Their state lies with other brokers, which may be slow, so this runs beside the
/// rounds of [LagRounds] and holds none of them up for long.
final class ShareGroupSurvey implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ShareGroupSurvey.class);
    private static final long PATIENCE_MS = 1_000;
    private static final long KEPT_NANOS = 60_000_000_000L;

    private record Result(List<PartitionLag> lags, long atNanos) {}

    private final NodeConnection cluster;
    private final JobGuard guard;
    private final Map<String, Result> results = new ConcurrentHashMap<>();
    /// Null before the first survey.
    private Thread running;

    ShareGroupSurvey(NodeConnection cluster, Containment containment) {
        this.cluster = cluster;
        this.guard = new JobGuard("lag of share groups", containment).expecting(NodeConnection::isExpected, 0);
    }

    /// Begins a survey unless one is running, and waits a moment for it.
    void refresh(Set<String> groups, ClusterImage image) {
        results.keySet().retainAll(groups);
        if (groups.isEmpty() || running != null && running.isAlive()) return;
        running = Thread.ofVirtual().name("queue lag").start(() -> guard.attempt(() -> measure(groups, image)));
        try {
            running.join(PATIENCE_MS);
        } catch (InterruptedException _) {
            throw Unreachable.interrupted();
        }
    }

    private void measure(Set<String> groups, ClusterImage image) {
        ClusterAdmin admin = cluster.admin(Job.QUEUE_LAG);
        var positions = new HashMap<String, GroupPosition>();
        for (String each : groups) {
            try {
                positions.put(each, GroupPosition.ofQueue(admin, each));
            } catch (Refused | Unreachable e) {
                // A silent leader holds up the whole response until it is fenced. The last result bridges that time.
                LOG.debug("The offsets of a share group are not known", e);
            }
        }
        LogBounds bounds = LogBounds.ask(admin, image, List.of(),
                positions.values().stream().flatMap(each -> each.partitions().stream()).map(TopicPartition::topic));
        Map<TopicPartition, Long> starts = bounds.starts().known();
        Map<TopicPartition, Long> ends = bounds.ends().known();
        positions.forEach((name, it) -> results.put(name, new Result(
                LagCount.ofQueue(admin, name, LagCount.byOffsets(it, MemberFetches.NONE, starts, ends)),
                System.nanoTime())));
    }

    /// Returns null if the group has not been measured lately.
    List<PartitionLag> of(String group) {
        return results.get(group) instanceof Result it && System.nanoTime() - it.atNanos < KEPT_NANOS ? it.lags : null;
    }

    Stream<String> topics() {
        return results.values().stream().flatMap(each -> each.lags.stream()).map(each -> each.partition().topic());
    }

    @Override
    public void close() {
        guard.close();
    }
}
