package moldau.client.engine.consumer;

import java.util.ArrayList;
import java.util.List;
import moldau.client.TopicPartition;
import moldau.client.config.ConnectionSettings;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.group.CoordinatorFinder;
import moldau.client.engine.group.GroupMember;
import moldau.client.engine.group.LastMembership;

/// The parts of one consumer, connected to each other.
public record ConsumerParts(RecordFetcher fetching, PartitionHandover handover, GroupMember member,
        TopicSubscription subscription, OffsetCommitter commits, CommittedOffsetLookup committedOffsets,
        AddedPartitions added, LastMembership lastMembership, CoordinatorFinder coordinator) {

    public static ConsumerParts of(ConsumerContext context, HandedOut<?> handedOut, GroupMember.Protocol protocol) {
        var coordinator = new CoordinatorFinder(context);
        var fetching = new RecordFetcher(context, handedOut);
        var handover = new PartitionHandover(context, fetching);
        GroupMember member = protocol.member(context, coordinator, handover);
        var commits = new OffsetCommitter(context, coordinator, member, fetching);
        handover.commitBy(commits);
        var added = new AddedPartitions(context.links(), context.leaders(), context.inbox(),
                context.settings().get(ConnectionSettings.METADATA_MAX_AGE_MS), more -> begin(fetching, more));
        return new ConsumerParts(fetching, handover, member, new TopicSubscription(context, member, fetching), commits,
                new CommittedOffsetLookup(context, coordinator, fetching), added, new LastMembership(member),
                coordinator);
    }

    private static void begin(RecordFetcher fetching, List<TopicPartition> added) {
        var all = new ArrayList<>(fetching.assignment());
        all.addAll(added);
        for (ReadPosition each : fetching.assign(all)) each.begin(AdminOffsets.EARLIEST);
    }
}
