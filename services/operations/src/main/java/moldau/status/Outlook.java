package moldau.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import moldau.client.Admin;
import moldau.client.Consumer;
import moldau.wire.message.MetadataResponse;

/// The cluster as the console's lists show it, for who prints it elsewhere. For one thread.
public final class Outlook {
    /// @param perSecond records written since the look before
    /// @param bytes -1 if unknown
    public record Topic(String name, double perSecond, long bytes) {}

    /// @param records still to come
    /// @param behindMs how long ago the first of them was written; 0 if there is none, -1 if unknown
    /// @param leftMs how long until retention may delete the first of them; -1 if it does not
    public record Group(String name, String state, long records, long behindMs, long leftMs) {}

    /// @param topics the hottest first
    /// @param groups the one that is furthest behind first
    public record Moment(long atMs, int brokers, List<Topic> topics, List<Group> groups) {}

    private final Supplier<Admin> admin;
    private final WrittenAt writtenAt;
    private final Retention retention = new Retention();
    private TopicView topics;
    private GroupView groups;

    /// @param consumers gives a new one each time
    public Outlook(Supplier<Admin> admin, Supplier<Consumer> consumers) {
        this.admin = admin;
        this.writtenAt = new WrittenAt(consumers);
    }

    /// How it is now. Blocks; rates are those since the last time.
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
