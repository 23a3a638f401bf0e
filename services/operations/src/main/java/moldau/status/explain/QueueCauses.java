package moldau.status.explain;

import static moldau.base.Amounts.many;
import static moldau.base.Amounts.span;
import static moldau.status.explain.Inquest.name;
import static moldau.status.explain.Inquest.names;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.client.TopicPartition;
import moldau.wire.message.DescribeClusterResponse.QueuePartition;
import moldau.wire.message.DescribeClusterResponse.Use;
import moldau.wire.observer.UseKind;

/// The causes that only a share group has, and those that show differently in one.
record QueueCauses(Inquest it) {

    void notDue() {
        List<TopicPartition> waiting = it.open(at -> it.is(at).lag().records() == 0 && it.is(at).lag().notDue() > 0);
        if (waiting.isEmpty() || !it.open(it::hasMoved).isEmpty()) return;
        it.foundHarmless(LagCause.QUEUE_NOT_DUE, waiting, "No record is due in " + names(waiting) + ", which has "
                + many(waiting.stream().mapToLong(at -> it.is(at).lag().notDue()).sum(), "record") + " waiting.",
                "Nothing needs to be done. They wait for their time, for a retry's backoff, or behind such a record"
                        + " with the same key.");
    }

    /// @param alive the members that send heartbeats
    void examine(List<Member> alive) {
        it.queues.forEach(this::held);
        for (Member each : alive) {
            var causes = new MemberCauses(it, each);
            causes.throttled(reads(causes, it.now).mapToLong(Use::throttledMs).max().orElse(0)
                    - reads(causes, it.before).mapToLong(Use::throttledMs).max().orElse(0),
                    it.open(each.assigned(), it::hasBacklog));
        }
        Set<TopicPartition> served = alive.stream().filter(this::mayFetch).flatMap(each -> each.assigned().stream())
                .collect(Collectors.toSet());
        for (Member each : alive) {
            new MemberCauses(it, each).notFetching(it.open(each.assigned(), at -> it.isStalled(at)
                    && !served.contains(at) && it.now.fetches().wouldSee(it.is(at).leader(), each)), it.windowMs);
        }
        new PartitionCauses(it).standsAtTransaction(null, it.open(_ -> true));
        new RateCauses(it).compare(null, it.now.partitions().keySet());
    }

    private boolean mayFetch(Member member) {
        return reads(new MemberCauses(it, member), it.now)
                .anyMatch(each -> each.idleMs() < it.windowMs + each.throttledMs());
    }

    private static Stream<Use> reads(MemberCauses of, GroupSample sample) {
        Set<String> topics = of.member().assigned().stream().map(TopicPartition::topic).collect(Collectors.toSet());
        return of.uses(sample).filter(each -> UseKind.READS.is(each) && topics.contains(each.name()));
    }

    private void held(TopicPartition at, QueuePartition now) {
        List<TopicPartition> only = it.open(List.of(at), _ -> true);
        if (only.isEmpty()) return;
        boolean wasLocked = it.queuesBefore.get(at) instanceof QueuePartition was && was.locked() > 0;
        if (!now.shortage().isEmpty()) {
            it.found(LagCause.QUEUE_LIMIT, null, only, "The leader of " + at + " holds back due records.",
                    now.shortage());
        } else if (wasLocked && now.locked() > 0 && it.isStalled(at)) {
            Member owner = it.now.members().stream().filter(each -> each.id().equals(now.firstOwner())).findFirst()
                    .orElse(null);
            it.found(LagCause.QUEUE_LOCKS, owner, only, at + " has " + many(now.locked(), "locked record")
                    + ", and none was finished in " + span(it.windowMs) + "."
                    + (owner == null ? "" : " " + name(owner) + " holds the first.")
                    + (now.isAtLockLimit() ? " share.partition.max.record.locks allows no more." : ""),
                    "Check that the consumer acknowledges its records, and how long one takes. Others get them after"
                            + " share.record.lock.duration.ms.");
        }
    }
}
