package moldau.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Consumer;
import moldau.wire.message.MetadataResponse;

/// Provides the console's lists of topics and groups for display outside the console. Not thread-safe.
public final class ClusterOverview {
    /// @param perSecond the records written per second since the previous snapshot
    /// @param bytes -1 if unknown
    public record Topic(String name, double perSecond, long bytes) {}

    /// @param records the lag in records
    /// @param behindMs the age of the oldest unread record; 0 if there is none, -1 if unknown
    /// @param leftMs how long until retention may delete that record; -1 if it never does
    public record Group(String name, String state, long records, long behindMs, long leftMs) {}

    /// @param topics the hottest first
    /// @param groups the one that is furthest behind first
    public record Moment(long atMs, int brokers, List<Topic> topics, List<Group> groups) {}

    private final Supplier<ClusterAdmin> admin;
    private final WrittenAt writtenAt;
    private final Retention retention = new Retention();
    private TopicView topics;
    private GroupView groups;

    /// @param consumers creates a new consumer with the given overrides of its settings
    public ClusterOverview(Supplier<ClusterAdmin> admin, Function<Map<String, String>, Consumer> consumers) {
        this.admin = admin;
        this.writtenAt = new WrittenAt(consumers);
    }

    /// Takes a snapshot, with the rates since the previous one. Blocks.
    public Moment next() {
        topics = TopicView.next(admin.get(), admin.get(), Outage.NONE, topics);
        groups = GroupView.next(admin.get(), writtenAt, retention, topics, Outage.NONE, groups);
        var hot = new ArrayList<Topic>();
        for (MetadataResponse.Topic each : topics.topics()) {
            if (each.isInternal() && !topics.traffic().rates().containsKey(each.name())) continue;
            hot.add(new Topic(each.name(), topics.traffic().sinceLastLook(each.name()),
                    topics.size(each.name()).bytes()));
        }
        hot.sort(Comparator.comparingDouble(Topic::perSecond).reversed()
                .thenComparing(Comparator.comparingLong(Topic::bytes).reversed()).thenComparing(Topic::name));
        var late = new ArrayList<Group>();
        for (GroupView.Row each : groups.groups()) {
            late.add(new Group(each.name(), each.state(), each.records(), each.behindMs(), each.leftMs()));
        }
        return new Moment(topics.atMs(), topics.cluster().brokers().size(), hot, late);
    }
}
