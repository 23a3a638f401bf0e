package moldau.analytics.service;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import moldau.analytics.count.SiteAnalytics;
import moldau.analytics.count.StoreQueries;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.errors.RetriableException;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.Committed;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsConfig;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs [SiteAnalytics], and watches whether its stores are up to date.
public final class Counting implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Counting.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
    private static final long SILENCE_MAX_MS = 10_000;
    /// The stores are on the heap. Beyond this share of it, counting pauses and the records wait in their topic.
    private static final double HEAP_SHARE_MAX = 0.85;
    private static final String HEAP_IS_FULL = "Counting is paused because the heap is full. New page views wait in"
            + " their topic. Restart with a larger heap, for example KAFKA_HEAP_OPTS=-Xmx4g.";

    private final AnalyticsTopics topics;
    private final KafkaStreams streams;
    private final StoreQueries stores;
    private final ClusterAdmin admin;
    /// Two threads, because the one that asks the cluster can block for a long time.
    private final ScheduledExecutorService watch =
            Executors.newScheduledThreadPool(2, Thread.ofPlatform().daemon().name("analytics-watch-", 1).factory());
    private volatile long backlog;
    private volatile long answeredAtMs = System.currentTimeMillis();
    private volatile String failure;

    public Counting(SiteAnalytics program, AnalyticsTopics topics, Map<String, String> connection, Path stateDir) {
        this.topics = topics;
        var settings = new Properties();
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, topics.application());
        settings.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
        settings.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, "200");
        settings.put(StreamsConfig.STATE_DIR_CONFIG, stateDir.toString());
        settings.put(StreamsConfig.DEFAULT_DSL_STORE_CONFIG, StreamsConfig.IN_MEMORY);
        settings.put(StreamsConfig.producerPrefix("linger.ms"), "10");
        settings.put(StreamsConfig.producerPrefix("compression.type"), "lz4");
        // The dashboard reads local stores, so one instance must have all tasks. With a fixed instance id, a restart
        // takes over at once, and a second instance replaces the first instead of taking half of its visitors.
        settings.put(StreamsConfig.mainConsumerPrefix("group.instance.id"), topics.application());
        settings.putAll(connection);
        streams = new KafkaStreams(program.topology(), settings);
        streams.setUncaughtExceptionHandler(this::onFailure);
        stores = new StoreQueries(program, streams);
        admin = ClusterAdmin.open(connection);
    }

    public void start() {
        streams.start();
        watch.scheduleWithFixedDelay(this::measureBacklog, 0, 1, TimeUnit.SECONDS);
        watch.scheduleWithFixedDelay(this::checkHeap, 1, 1, TimeUnit.SECONDS);
    }

    /// Runs a task once, as soon as the stores can be read and have counted so many page views.
    void whenCounted(long pageViews, Runnable task) {
        if (watch.isShutdown()) return;
        watch.schedule(() -> {
            try {
                if (stores.totals().people() >= pageViews) task.run();
                else whenCounted(pageViews, task);
            } catch (InvalidStateStoreException e) {
                whenCounted(pageViews, task);
            }
        }, 1, TimeUnit.SECONDS);
    }

    public StoreQueries stores() {
        return stores;
    }

    /// Replaces the stream thread after a retriable failure, such as a cluster outage. Any other failure stops the
    /// program.
    private StreamThreadExceptionResponse onFailure(Throwable thrown) {
        Throwable root = thrown;
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof RetriableException || cause instanceof Unreachable) {
                return StreamThreadExceptionResponse.REPLACE_THREAD;
            }
            root = cause;
        }
        failure = root.getMessage() == null ? root.toString() : root.getMessage();
        return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
    }

    /// Why counting has stopped for good; null while it runs.
    public String failure() {
        return failure;
    }

    private void measureBacklog() {
        try {
            var committed = admin.groupOffsets().committed(topics.application());
            long waiting = 0;
            for (var end : admin.offsets().at(admin.topics().partitions(topics.events()), AdminOffsets.LATEST)
                    .entrySet()) {
                Committed done = committed.get(end.getKey());
                waiting += Math.max(0, end.getValue() - (done == null ? 0 : done.offset()));
            }
            backlog = waiting;
            answeredAtMs = System.currentTimeMillis();
        } catch (Refused | Unreachable | IllegalStateException e) {
            LOG.debug("The backlog is not known: {}", e.getMessage());
        }
    }

    /// About how many records wait in the input topic. Transaction markers count too.
    long backlog() {
        return backlog;
    }

    private void checkHeap() {
        // The largest pool is the old generation, and its usage after a collection is what stays.
        var old = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.getCollectionUsage() != null)
                .map(MemoryPoolMXBean::getCollectionUsage)
                .max(Comparator.comparingLong(MemoryUsage::getMax)).orElse(null);
        boolean isFull = old != null && old.getMax() > 0 && old.getUsed() > HEAP_SHARE_MAX * old.getMax();
        if (isFull && !streams.isPaused()) {
            LOG.error(HEAP_IS_FULL);
            streams.pause();
        } else if (!isFull && streams.isPaused()) {
            streams.resume();
        }
    }

    /// Why the figures may be out of date; empty if all is well.
    String problem() {
        if (failure != null) return "Counting has stopped: " + failure;
        if (streams.isPaused()) return HEAP_IS_FULL;
        if (System.currentTimeMillis() - answeredAtMs > SILENCE_MAX_MS) {
            return "The cluster does not answer. New page views wait in memory, and are counted when it is back.";
        }
        return "";
    }

    @Override
    public void close() {
        watch.shutdown();
        streams.close(CLOSE_TIMEOUT);
        admin.close();
    }
}
