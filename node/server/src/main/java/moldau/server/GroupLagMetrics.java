package moldau.server;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import moldau.base.Containment;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.client.Refused;
import moldau.server.client.NodeConnection;
import moldau.server.client.NodeConnection.Job;
import moldau.status.GroupLag;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports consumer lag under the metric names of kafka_exporter. This needs requests to other brokers. If they are
/// slow, the lag is left out of that scrape, and the other metrics are still reported.
final class GroupLagMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(GroupLagMetrics.class);
    private static final long QUERY_TIMEOUT_MS = 4_000;
    private static final long FRESH_NANOS = 2_000_000_000L;
    private static final Executor THREADS = task -> Thread.ofVirtual().name("group lag").start(task);

    private static final Metric OFFSET = group("current_offset", "The group's committed offset in the partition");
    private static final Metric LAG = group("lag",
            "Consumer lag: records in the partition that wait for the group, without jobs that are not due");
    private static final Metric OFFSET_SUM = group("current_offset_sum",
            "Sum of the group's committed offsets in the topic");
    private static final Metric LAG_SUM = group("lag_sum",
            "Consumer lag of the group, summed over the topic's partitions");
    private static final Metric MEMBERS = group("members", "Members in the group");
    private static final Metric SECONDS = group(
            "lag_seconds", "Consumer lag in seconds: the age of the oldest record that the group has not consumed");
    private static final Metric LEFT = group("retention_left_seconds",
            "Seconds until retention may delete the oldest record that the group has not consumed");

    private final Supplier<GroupLag.Lags> lag;
    private CompletableFuture<GroupLag.Lags> latestQuery;
    private long queryStartNanos;
    private final AtomicBoolean hasLoggedRefusal = new AtomicBoolean();
    /// Whether the last query timed out. Scrapes then do not wait, and use a result only if it is ready.
    private volatile boolean isLate;

    GroupLagMetrics(NodeConnection cluster, int broker, Containment containment) {
        var groups = new GroupLag(broker, () -> cluster.consumer(Job.LAG_METRICS, Map.of()));
        this.lag = () -> {
            try {
                return cluster.ask(Job.LAG_METRICS, groups::lags);
            } catch (RuntimeException | Error e) {
                if (!NodeConnection.isExpected(e)) containment.report(Containment.Part.JOB, "lag metrics", e);
                throw e;
            }
        };
    }

    private static Metric group(String name, String help) {
        return Metric.attribute("kafka", "consumergroup", name, help);
    }

    /// Starts a query, unless one is running or has started recently, whose result is then shared.
    private synchronized CompletableFuture<GroupLag.Lags> sharedQuery() {
        boolean isOver =
                latestQuery != null && latestQuery.isDone() && System.nanoTime() - queryStartNanos > FRESH_NANOS;
        if (latestQuery == null || isOver) {
            queryStartNanos = System.nanoTime();
            latestQuery = CompletableFuture.supplyAsync(lag, THREADS);
        }
        return latestQuery;
    }

    private GroupLag.Lags lags() throws InterruptedException, ExecutionException, TimeoutException {
        CompletableFuture<GroupLag.Lags> answer = sharedQuery();
        try {
            GroupLag.Lags lags = answer.get(isLate ? 0 : QUERY_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            isLate = false;
            return lags;
        } catch (TimeoutException late) {
            isLate = true;
            throw late;
        }
    }

    void tell(Readings to) {
        try {
            GroupLag.Lags lags = lags();
            hasLoggedRefusal.set(false);
            lags.members().forEach((group, count) -> to.value(MEMBERS, count, "consumergroup", group));
            for (GroupLag.Row each : lags.rows()) {
                String[] tags = {"consumergroup", each.group(), "topic", each.partition().topic(),
                        "partition", Integer.toString(each.partition().partition())};
                if (each.offset() >= 0) to.value(OFFSET, each.offset(), tags);
                to.value(LAG, each.records(), tags);
                if (each.offset() >= 0) to.value(OFFSET_SUM, each.offset(), Arrays.copyOf(tags, 4));
                to.value(LAG_SUM, each.records(), Arrays.copyOf(tags, 4));
                if (each.behindMs() >= 0) to.value(SECONDS, each.behindMs() / 1e3, tags);
                if (each.leftMs() >= 0) to.value(LEFT, each.leftMs() / 1e3, tags);
            }
        } catch (TimeoutException late) {
            LOG.debug("The lag of groups is not known in time");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | CompletionException e) {
            if (e.getCause() instanceof Refused refused && !hasLoggedRefusal.getAndSet(true)) {
                LOG.warn("Consumer lag is missing from the metrics: {}. Check that this node's principal can"
                        + " authenticate and has ClusterAction on the cluster.", refused.getMessage());
            }
            LOG.debug("Consumer lag is unknown", e);
        }
    }
}
