package moldau.status.explain;

import static moldau.base.Amounts.many;
import static moldau.base.Amounts.span;
import static moldau.status.explain.Inquest.name;
import static moldau.status.explain.Inquest.names;

import java.util.List;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.client.TopicPartition;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeClusterResponse.Use;
import moldau.wire.observer.ObservedText;
import moldau.wire.observer.UseKind;

/// The causes that concern a member as a whole, in groups of all kinds.
record MemberCauses(Inquest it, Member member) {

    private static final long RECENT_MS = 60_000;

    /// Reports the member if it has sent no heartbeat since the first sample, and returns whether it has done so.
    boolean silent() {
        var heard = it.now.activity().members().stream().filter(each -> each.memberId().equals(member.id()))
                .findFirst().orElse(DescribeClusterResponse.Member.DEFAULT);
        boolean mayBeOnTime = heard.intervalMs() < 0 ? heard.isConnected() : heard.silentMs() < 2 * heard.intervalMs();
        if (heard.silentMs() < it.windowMs || mayBeOnTime) return false;
        boolean lacksLeader = member.assigned().stream().map(it::is).anyMatch(at -> at != null && at.leader() < 0);
        if (lacksLeader && heard.isConnected()) {
            it.facts.add(name(member) + " was last heard " + span(heard.silentMs()) + " ago. KafkaJS sends no"
                    + " heartbeats while it looks for a partition's leader.");
            return true;
        }
        it.found(LagCause.MEMBER_SILENT, member, it.now.isQueue() ? List.of() : it.open(member.assigned(), _ -> true),
                name(member) + " was last heard " + span(heard.silentMs()) + " ago, and its connection is "
                        + (heard.isConnected() ? "open." : "closed."),
                "Check whether its process has ended or is paused. KafkaJS is also silent while a handler runs. The"
                        + " member keeps its partitions until its session ends.");
        return true;
    }

    /// Reports the errors of the member's client for this group, or for the group's topics. Another group's member
    /// with the same user and address would get the same errors.
    void denied() {
        List<TopicPartition> stalled = it.open(member.assigned(), it::isStalled);
        if (stalled.isEmpty() && it.now.members().stream().anyMatch(each -> !each.assigned().isEmpty())) return;
        // A client may give up after one error, so an older one counts too unless something has succeeded since.
        List<Use> uses = uses(it.now).filter(each -> !UseKind.WRITES.is(each)).toList();
        for (Use use : uses) {
            boolean isDenial = use.lastError() == Errors.TOPIC_AUTHORIZATION_FAILED
                    || use.lastError() == Errors.GROUP_AUTHORIZATION_FAILED;
            if (!isDenial || !concerns(use, stalled) || hasSucceededSince(use, uses)) continue;
            it.found(LagCause.REFUSED, member,
                    stalled.stream().filter(at -> UseKind.JOINS.is(use) || at.topic().equals(use.name())).toList(),
                    name(member) + " got " + Errors.name(use.lastError()) + " for " + Printable.escape(use.name()) + " "
                            + many(use.errorCount(), "time") + ", the last " + span(use.errorAgeMs()) + " ago.",
                    remedy(use.lastError()));
            return;
        }
    }

    private boolean concerns(Use use, List<TopicPartition> stalled) {
        if (UseKind.JOINS.is(use)) return use.name().equals(ObservedText.of(it.now.group().group()));
        if (member.assigned().isEmpty()) return UseKind.DESCRIBES.is(use) && use.errorAgeMs() < RECENT_MS;
        return stalled.stream().anyMatch(at -> at.topic().equals(use.name()));
    }

    private static boolean hasSucceededSince(Use denied, List<Use> all) {
        return all.stream().filter(each -> each.name().equals(denied.name())
                        && UseKind.JOINS.is(each) == UseKind.JOINS.is(denied))
                .anyMatch(each -> each.idleMs() < denied.errorAgeMs() && each.idleMs() != each.errorAgeMs());
    }

    Stream<Use> uses(GroupSample sample) {
        return sample.fetches().clients(sample.group().group(), member).stream().flatMap(each -> each.uses().stream());
    }

    /// Reports a member that has waited for a quota for a good part of the time between the samples.
    void throttled(long waitedMs, List<TopicPartition> behind) {
        if (waitedMs < it.windowMs / 4 || behind.isEmpty()) return;
        it.found(LagCause.THROTTLED, member, behind, name(member) + " was throttled for "
                + span(Math.min(waitedMs, it.windowMs)) + " of the last " + span(it.windowMs) + ", and is behind in "
                + names(behind) + ". " + it.lag(behind),
                "See which quota applies with moldau quota explain, and raise it with moldau quota set.");
    }

    void notFetching(List<TopicPartition> partitions, long idleMs) {
        if (partitions.isEmpty()) return;
        it.found(LagCause.NOT_FETCHING, member, partitions, name(member) + " is in the group, but has not fetched "
                + names(partitions) + " for at least " + span(idleMs) + ", and its offsets stand still. "
                + it.lag(partitions), "Read the consumer's log, and take a thread dump. It has paused these"
                + " partitions, is busy with records that it has fetched, cannot deserialize one, or cannot reach"
                + " the leader.");
    }

    static String remedy(short error) {
        return switch (error) {
            case Errors.TOPIC_AUTHORIZATION_FAILED, Errors.GROUP_AUTHORIZATION_FAILED ->
                    "A consumer needs Read on its topics and on its group. See what its user has with moldau acl"
                            + " explain.";
            case Errors.OFFSET_OUT_OF_RANGE -> "Its offset is not in the log. Set auto.offset.reset, or stop the"
                    + " consumers and use moldau group reset.";
            default -> "Read the log of the partition's leader, and that of the consumer.";
        };
    }
}
