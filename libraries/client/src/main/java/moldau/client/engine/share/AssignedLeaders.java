package moldau.client.engine.share;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import moldau.client.Refused;
import moldau.client.common.TopicIdPartition;
import moldau.client.config.ConnectionSettings;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.consumer.TopicRefusal;
import moldau.client.engine.group.CoordinatorFinder;
import moldau.client.net.Leaders;
import moldau.wire.Errors;
import moldau.wire.message.ShareGroupHeartbeatResponse.TopicPartitions;

/// Tracks the leaders of a share consumer's assigned partitions. It runs on the program's thread.
final class AssignedLeaders {
    private final ConsumerContext context;
    private List<String> topics = List.of();
    private boolean isStale;
    private boolean isRefreshing;
    private long lastRefreshMs = Long.MIN_VALUE / 2;

    AssignedLeaders(ConsumerContext context) {
        this.context = context;
    }

    List<String> topics() {
        return topics;
    }

    void topics(List<String> wanted) {
        for (String each : topics) if (!wanted.contains(each)) context.leaders().forget(each);
        topics = wanted;
        isStale = true;
    }

    /// Marks the metadata as stale after a retriable error.
    void doubt() {
        isStale = true;
    }

    /// Groups the assignment by leader id. Partitions without a known leader are left out, and trigger a metadata
    /// refresh.
    SortedMap<Integer, Set<TopicIdPartition>> of(List<TopicPartitions> assignment) {
        var byLeader = new TreeMap<Integer, Set<TopicIdPartition>>();
        for (TopicPartitions each : assignment) {
            String name = context.leaders().nameOf(each.topicId());
            Leaders.Topic topic = name == null || !topics.contains(name) ? null : context.leaders().topic(name);
            var id = new moldau.client.common.Uuid(each.topicId().high(), each.topicId().low());
            for (int index : each.partitions()) {
                int leader = topic == null || !topic.id().equals(each.topicId()) ? Leaders.NOBODY : topic.leader(index);
                if (context.leaders().endpoint(leader) == null) isStale = true;
                else byLeader.computeIfAbsent(leader,
                        _ -> new LinkedHashSet<>()).add(new TopicIdPartition(id, index, name));
            }
        }
        refresh();
        return byLeader;
    }

    private void refresh() {
        long ageMs = context.links().nowMs() - lastRefreshMs;
        boolean isDue = ageMs >= (isStale
                ? context.backoffMs() : context.settings().get(ConnectionSettings.METADATA_MAX_AGE_MS));
        if (isRefreshing || !isDue || topics.isEmpty()) return;
        isRefreshing = true;
        isStale = false;
        context.leaders().refresh(topics).whenComplete((_,
                failure) -> context.inbox().addForPoll(() -> onMetadataRefreshed(failure)));
    }

    private void onMetadataRefreshed(Throwable failure) {
        isRefreshing = false;
        lastRefreshMs = context.links().nowMs();
        if (failure != null) {
            isStale = true;
            if (failure.getCause() instanceof Refused refused && !CoordinatorFinder.passes(refused)) throw refused;
            return;
        }
        for (String name : topics) {
            Leaders.Topic topic = context.leaders().topic(name);
            short error = topic == null ? Errors.NONE : topic.error();
            if (error != Errors.INVALID_TOPIC_EXCEPTION && error != Errors.TOPIC_AUTHORIZATION_FAILED) continue;
            isStale = true;
            throw TopicRefusal.of(error, name);
        }
    }
}
