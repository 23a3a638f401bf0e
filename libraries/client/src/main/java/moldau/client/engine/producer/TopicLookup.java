package moldau.client.engine.producer;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.Cluster;
import moldau.client.net.ClusterView;
import moldau.client.net.Leaders;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.MetadataResponse;

/// Gets the topic metadata that a producer needs before it accepts a record. It blocks up to `max.block.ms`, and then
/// throws [Refused] or [Unreachable].
public final class TopicLookup {
    private final Links links;
    private final Leaders leaders;
    private final TopicsInUse inUse;
    private final long blockMs;
    /// Whether brokers that are not there yet, and partitions, are waited for, as Kafka's producer does.
    private final boolean waitsForMetadata;
    private final SendObserver observer;
    private final Map<String, Seen> clusters = new ConcurrentHashMap<>();
    /// The responses that threads wait for. A request that meets a closing event loop never gets one.
    private final Set<CompletableFuture<?>> awaited = ConcurrentHashMap.newKeySet();

    private record Seen(Leaders.Topic topic, Cluster cluster) {}

    TopicLookup(Links links, Leaders leaders, TopicsInUse inUse, long blockMs, boolean waitsForMetadata,
            SendObserver observer) {
        this.links = links;
        this.leaders = leaders;
        this.inUse = inUse;
        this.blockMs = blockMs;
        this.waitsForMetadata = waitsForMetadata;
        this.observer = observer;
    }

    /// Returns a topic's cached metadata without blocking, or null if it has to be fetched.
    ///
    /// @param partition a partition that must exist, or negative for any
    public Leaders.Topic known(String name, int partition) {
        Leaders.Topic known = leaders.topic(name);
        return known != null && known.error() == Errors.NONE && known.partitions() > Math.max(partition, 0)
                ? known : null;
    }

    /// Returns a topic's metadata, and fetches it if necessary.
    ///
    /// @param partition a partition that must exist, or negative for any
    public Leaders.Topic await(String name, int partition) {
        Leaders.Topic known = known(name, partition);
        if (known != null) return known;
        long beganNanos = links.nowNanos();
        try {
            return awaitMetadata(name, partition);
        } finally {
            observer.waitedForTopic(links.nowNanos() - beganNanos);
        }
    }

    private long deadlineMs() {
        return links.nowMs() + Math.min(blockMs, Long.MAX_VALUE / 2);
    }

    private Leaders.Topic awaitMetadata(String name, int partition) {
        long deadlineMs = deadlineMs();
        RuntimeException why = null;
        for (int tries = 1; ; tries++) {
            try {
                awaitUnlessClosed(leaders.refresh(List.of(name)), deadlineMs);
                Leaders.Topic known = known(name, partition);
                if (known != null) {
                    inUse.use(name);
                    return known;
                }
                why = missing(name, partition);
            } catch (Unreachable silent) {
                if (!waitsForMetadata || silent.isInterruption()) throw silent;
                // If the deadline cut this attempt short, the previous attempt's error is more informative.
                if (why == null || links.nowMs() < deadlineMs) why = silent;
            }
            long leftMs = deadlineMs - links.nowMs();
            if (leftMs <= 0) throw why;
            pause(Math.min(leftMs, links.patience().retry().ms(tries, links.random())));
            if (inUse.isClosed()) throw new Unreachable("the producer was closed while it waited for topic " + name);
            if (links.nowMs() >= deadlineMs) throw why;
        }
    }

    /// Returns the retriable error for a topic or partition that the metadata lacks.
    ///
    /// @throws Refused if the lookup is not to be retried
    private Refused missing(String name, int partition) {
        Leaders.Topic heard = leaders.topic(name);
        if (heard != null && heard.error() == Errors.NONE && heard.partitions() > 0) {
            var tooFew = new Refused(Errors.UNKNOWN_TOPIC_OR_PARTITION, name + "-" + partition,
                    "the topic has " + heard.partitions() + " partitions");
            if (waitsForMetadata) return tooFew;
            throw tooFew;
        }
        short error = heard == null || heard.error() == Errors.NONE ? Errors.UNKNOWN_TOPIC_OR_PARTITION : heard.error();
        var refused = new Refused(error, "topic " + name, null);
        if (Errors.retriable(error)) return refused;
        throw refused;
    }

    private void pause(long ms) {
        if (!links.sleep(ms)) throw Unreachable.interrupted();
    }

    /// Fetches the current leaders and replicas of a topic's partitions.
    public Cluster cluster(String topic) {
        long deadlineMs = deadlineMs();
        for (int tries = 1; ; tries++) {
            await(topic, -1);
            Cluster heard = describe(topic);
            if (!heard.partitionsForTopic(topic).isEmpty()) return heard;
            // This broker has not heard of the topic yet, or it was deleted. A partitioner would divide by zero.
            leaders.look(List.of(topic));
            long leftMs = deadlineMs - links.nowMs();
            if (leftMs <= 0) throw new Refused(Errors.UNKNOWN_TOPIC_OR_PARTITION, "topic " + topic, null);
            pause(Math.min(leftMs, links.patience().retry().ms(tries, links.random())));
        }
    }

    private Cluster describe(String topic) {
        var request = MetadataRequest.DEFAULT.withAllowAutoTopicCreation(false)
                .withTopics(List.of(MetadataRequest.Topic.DEFAULT.withName(topic)));
        // Any broker that is known will do: the bootstrap servers may be gone by now.
        return ClusterView.of((MetadataResponse) awaitUnlessClosed(links.askSomebody(request, leaders.endpoints()),
                deadlineMs()));
    }

    private <A> A awaitUnlessClosed(CompletableFuture<A> response, long deadlineMs) {
        // Other threads may wait for the same response.
        CompletableFuture<A> own = response.copy();
        awaited.add(own);
        try {
            if (inUse.isClosed()) close();
            return links.await(own, deadlineMs);
        } finally {
            awaited.remove(own);
        }
    }

    /// Releases the waiting threads, after [TopicsInUse#close].
    void close() {
        awaited.forEach(each -> each.completeExceptionally(new Unreachable("the producer is closed")));
    }

    /// Returns a cached result of [#cluster], which is fetched again when the topic's metadata has changed. If no
    /// broker responds then, the old result is kept.
    public Cluster clusterKnown(String topic) {
        Leaders.Topic now = await(topic, -1);
        Seen seen = clusters.get(topic);
        // A callback gets the cached result, because it runs on the event loop, which cannot wait for a response.
        if (seen != null && (seen.topic == now || links.loop().isCurrent())) return seen.cluster;
        try {
            seen = new Seen(now, cluster(topic));
        } catch (Unreachable silent) {
            if (seen == null || silent.isInterruption()) throw silent;
            seen = new Seen(now, seen.cluster);
        }
        clusters.put(topic, seen);
        return seen.cluster;
    }
}
