package moldau.status.explain;

import static moldau.base.Amounts.span;
import static moldau.status.explain.Inquest.names;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.base.Printable;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.client.TopicPartition;
import moldau.status.PartitionLag;

/// The causes that lie in the partitions themselves.
record PartitionCauses(Inquest it) {

    void noLeader() {
        List<TopicPartition> leaderless = it.open(at -> it.was(at).leader() < 0 && it.is(at).leader() < 0);
        if (leaderless.isEmpty()) return;
        it.found(LagCause.NO_LEADER, null, leaderless,
                "There has been no leader for " + names(leaderless) + " for at least " + span(it.windowMs) + ".",
                "Start the brokers that have the replicas. moldau cluster status names them.");
    }

    void outsideTheLog() {
        List<TopicPartition> beyond =
                it.open(at -> it.was(at).lag().isBeyondTheEnd() && it.is(at).lag().isBeyondTheEnd());
        if (!beyond.isEmpty()) {
            PartitionLag first = it.is(beyond.getFirst()).lag();
            it.found(LagCause.OFFSET_OUTSIDE_LOG, null, beyond, "The committed offset lies beyond the end of "
                    + names(beyond) + ". In " + first.partition() + " it is " + first.offset()
                    + ", and the log ends at " + first.end() + ". A consumer that starts now goes by"
                    + " auto.offset.reset, and one that starts after the log has grown skips the records in between.",
                    "Stop the consumers, and use moldau group reset. The offset may belong to another cluster, or to an"
                            + " earlier topic of this name.");
        }
        // One offset may be a transaction marker. The partitions stay open, because this is no reason to stand still.
        List<TopicPartition> overtaken = it.open(at -> it.isStalled(at) && it.is(at).lag().offset() >= 0
                && it.is(at).lag().offset() < it.was(at).start() - 1);
        if (overtaken.isEmpty()) return;
        GroupSample.Partition first = it.is(overtaken.getFirst());
        it.findings.add(new LagFinding(LagCause.OFFSET_OUTSIDE_LOG, null, overtaken, -1, "The committed offset lies"
                + " before the start of " + names(overtaken) + ". In " + first.lag().partition() + " it is "
                + first.lag().offset() + ", and the log starts at " + first.start() + ". The records in between were"
                + " deleted before the group had finished them.", "A consumer goes on by auto.offset.reset, and with"
                + " latest it skips the remaining records too. To read those, stop the consumers and use moldau group"
                + " reset. Raise the topic's retention if the group can fall so far behind."));
    }

    void onlyMarkers() {
        List<TopicPartition> done = it.open(at -> it.is(at).hasOnlyMarkers() && it.was(at).lag().records() > 0
                && !it.hasMoved(at));
        if (done.isEmpty()) return;
        it.foundHarmless(LagCause.ONLY_MARKERS, done,
                "No committed record follows the group's offset in " + names(done) + ". " + it.lag(done),
                "Nothing needs to be done. Markers take up offsets, and many clients commit only behind a record.");
    }

    /// Whether the same transaction has kept the last stable offset below the end in both samples.
    boolean isBlocked(TopicPartition at) {
        long stable = it.is(at).stable();
        return stable >= 0 && stable == it.was(at).stable() && stable < it.was(at).lag().end();
    }

    /// Where no broker says how the members fetch, a group that stands just before an open transaction shows it too.
    void standsAtTransaction(Member member, List<TopicPartition> among) {
        heldByTransaction(member, it.open(among, at -> isBlocked(at) && it.isStalled(at)
                && it.is(at).lag().offset() >= 0
                && it.is(at).lag().next() <= it.is(at).stable() && it.is(at).lag().next() >= it.is(at).stable() - 1),
                "The group stands there, as consumers with read_committed must; its isolation level is not visible.");
    }

    void heldByTransaction(Member member, List<TopicPartition> held, String proof) {
        var byProducer = held.stream().collect(Collectors.groupingBy(
                at -> it.is(at).transaction() == null ? -1 : it.is(at).transaction().producerId(), TreeMap::new,
                Collectors.toList()));
        for (List<TopicPartition> its : byProducer.values()) {
            GroupSample.Partition first = it.is(its.getFirst());
            boolean isNamed = first.transaction() != null && first.transaction().id() != null;
            it.found(LagCause.OPEN_TRANSACTION, member, its, describe(first.transaction()) + " It holds " + names(its)
                    + ", from offset " + first.stable() + " of " + its.getFirst() + ". " + proof,
                    isNamed ? "Have its producer commit or abort. If that producer is gone, wait for the timeout, or"
                            + " use moldau txn abort."
                            : "Look for it with moldau txn ls --open. If no coordinator knows it, it hangs: use"
                            + " kafka-transactions.sh find-hanging.");
        }
    }

    private String describe(GroupSample.OpenTransaction open) {
        if (open == null) return "A transaction has been open for at least " + span(it.windowMs) + ".";
        String age = span(Math.max(0, open.ageMs()));
        return open.id() == null
                ? "A transaction of producer " + open.producerId() + " is open, with its last record " + age + " old."
                : "Transaction " + Printable.escape(open.id()) + " has been open for " + age + ", and times out after "
                        + span(open.timeoutMs()) + ".";
    }
}
