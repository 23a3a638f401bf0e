package moldau.state.group.share;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import moldau.state.group.common.Assignment;
import moldau.state.group.common.Topics;
import moldau.wire.Uuid;
import moldau.wire.record.ShareGroupStatePartitionMetadataValue;
import moldau.wire.record.ShareGroupStatePartitionMetadataValue.DeletingTopic;
import moldau.wire.record.ShareGroupStatePartitionMetadataValue.TopicPartitions;

/// The partitions whose share state is being initialized or is initialized, and the topics whose state is being
/// deleted. The intent is logged before share coordinators are contacted, so that work interrupted by a crash is
/// resumed.
///
/// @param initialized only these are assigned to members
public record SharedTopics(Assignment initializing, Assignment initialized, SortedSet<Uuid> deleting) {
    static final SharedTopics NONE = new SharedTopics(Assignment.NONE, Assignment.NONE, new TreeSet<>());

    static SharedTopics of(ShareGroupStatePartitionMetadataValue value) {
        var deleting = new TreeSet<Uuid>();
        for (DeletingTopic each : value.deletingTopics()) deleting.add(each.topicId());
        return new SharedTopics(partitions(value.initializingTopics()), partitions(value.initializedTopics()),
                deleting);
    }

    private static Assignment partitions(List<TopicPartitions> rows) {
        var all = new Assignment.Growing();
        for (TopicPartitions each : rows) all.add(each.topicId(), each.partitions());
        return all.build();
    }

    /// Without the topics that are gone for good, which share coordinators forget by themselves.
    public SharedTopics existing(Topics topics) {
        Predicate<Uuid> exists = id -> topics.lastName(id) != null;
        var left = new TreeSet<>(deleting);
        left.removeIf(exists.negate());
        return new SharedTopics(initializing.only(exists), initialized.only(exists), left);
    }

    /// Converts this to its record value. Call [#existing] first, because every topic needs a name.
    ShareGroupStatePartitionMetadataValue value(Topics topics) {
        return new ShareGroupStatePartitionMetadataValue(rows(initializing, topics), rows(initialized, topics),
                deleting.stream().map(id -> new DeletingTopic(id, topics.lastName(id))).toList());
    }

    private static List<TopicPartitions> rows(Assignment partitions, Topics topics) {
        var rows = new ArrayList<TopicPartitions>();
        partitions.byTopic().forEach((id, all) ->
                rows.add(new TopicPartitions(id, topics.lastName(id), List.copyOf(all))));
        return rows;
    }

    /// The topics of which a share coordinator may have something.
    public SortedSet<Uuid> all() {
        var all = new TreeSet<>(deleting);
        all.addAll(initializing.byTopic().keySet());
        all.addAll(initialized.byTopic().keySet());
        return all;
    }

    /// Returns a copy in which all uninitialized partitions of the topic are marked as initializing.
    SharedTopics initializing(Uuid topic, int partitionCount) {
        var more = copy(initializing);
        for (int i = 0; i < partitionCount; i++) if (!initialized.contains(topic, i)) more.add(topic, i);
        return new SharedTopics(more.build(), initialized, deleting);
    }

    /// Returns a copy in which `partitions` are initialized, if they are still marked as initializing.
    SharedTopics initialized(Uuid topic, Set<Integer> partitions) {
        var waiting = copy(initializing.only(id -> !id.equals(topic)));
        var done = copy(initialized);
        for (int each : initializing.of(topic)) (partitions.contains(each) ? done : waiting).add(topic, each);
        return new SharedTopics(waiting.build(), done.build(), deleting);
    }

    SharedTopics deleting(Uuid topic) {
        var more = new TreeSet<>(deleting);
        more.add(topic);
        return new SharedTopics(
                initializing.only(id -> !id.equals(topic)), initialized.only(id -> !id.equals(topic)), more);
    }

    SharedTopics deleted(Uuid topic) {
        var left = new TreeSet<>(deleting);
        left.remove(topic);
        return new SharedTopics(initializing, initialized, left);
    }

    private static Assignment.Growing copy(Assignment of) {
        var copy = new Assignment.Growing();
        of.byTopic().forEach(copy::add);
        return copy;
    }
}
