package moldau.status.explain;

import static moldau.base.Amounts.many;
import static moldau.base.Amounts.span;
import static moldau.status.explain.Inquest.name;
import static moldau.status.explain.Inquest.names;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.client.TopicPartition;
import moldau.status.MemberFetches;
import moldau.status.MemberFetches.Fetched;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterResponse.Position;

/// The causes that show in where one member of a consumer group fetches. Fetched is not processed: clients prefetch,
/// pause and commit rarely. So each rule needs offsets that stand still, and says only what was seen.
final class FetchCauses {

    /// Clients get these whenever a leader changes, and recover by themselves.
    private static final Set<Short> PASSING = Set.of(Errors.NONE, Errors.NOT_LEADER_OR_FOLLOWER,
            Errors.FENCED_LEADER_EPOCH, Errors.UNKNOWN_LEADER_EPOCH, Errors.OFFSET_NOT_AVAILABLE,
            Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.UNKNOWN_TOPIC_ID, Errors.REPLICA_NOT_AVAILABLE);
    private static final int REPEATS_MIN = 3;

    private final Inquest it;
    private final Member member;
    private final MemberCauses whole;
    private final PartitionCauses partitions;
    /// The partitions that one and the same connection reads in both samples, and that no other can be mistaken for.
    private final Map<TopicPartition, Track> tracks = new HashMap<>();
    private final List<TopicPartition> neverFetched = new ArrayList<>();
    private final List<TopicPartition> unobserved = new ArrayList<>();

    private record Track(Fetched first, Fetched last) {

        Position was() {
            return first.position();
        }

        Position is() {
            return last.position();
        }
    }

    /// @param earlier the same member in the first sample
    FetchCauses(Inquest it, Member earlier, Member member) {
        this.it = it;
        this.member = member;
        this.whole = new MemberCauses(it, member);
        this.partitions = new PartitionCauses(it);
        var ambiguous = new ArrayList<TopicPartition>();
        for (TopicPartition at : it.open(member.assigned(), new HashSet<>(earlier.assigned())::contains)) {
            if (!match(earlier, at) && it.isStalled(at)) ambiguous.add(at);
        }
        if (ambiguous.isEmpty()) return;
        it.facts.add(name(member) + " cannot be told from another reader of " + names(ambiguous) + ", because a fetch"
                + " names no group. Give each consumer a client.id of its own.");
    }

    /// Returns false if the partition's fetches may be somebody else's.
    private boolean match(Member earlier, TopicPartition at) {
        int leader = it.is(at).leader();
        if (leader != it.was(at).leader()) return true;
        if (!it.now.fetches().wouldSee(leader, member) || !it.before.fetches().wouldSee(leader, earlier)) {
            unobserved.add(at);
            return true;
        }
        if (it.now.fetches().named(member, at).isEmpty() && it.before.fetches().named(earlier, at).isEmpty()) {
            neverFetched.add(at);
            return true;
        }
        List<Fetched> were = candidates(it.before, earlier, at);
        List<Fetched> are = candidates(it.now, member, at);
        if (it.is(at).lookalike() != null || MemberFetches.isAmbiguous(are)) return false;
        if (are.isEmpty()) return it.now.fetches().named(member, at).isEmpty();
        Fetched last = Collections.min(are, Comparator.comparingLong(each -> each.position().idleMs()));
        were.stream().filter(each -> each.broker() == last.broker() && each.reader().id() == last.reader().id())
                .forEach(first -> tracks.put(at, new Track(first, last)));
        return true;
    }

    private static List<Fetched> candidates(GroupSample sample, Member member, TopicPartition at) {
        return sample.fetches().candidates(sample.group().group(), sample.members(), member, at);
    }

    void examine() {
        refused();
        partitions.heldByTransaction(member, tracked((at, track) -> partitions.isBlocked(at) && it.hasBacklog(at)
                && track.last.reader().readsCommitted() && track.is().offset() >= it.is(at).stable()
                && track.is().idleMs() < it.windowMs), name(member) + " fetches there with read_committed.");
        partitions.standsAtTransaction(member, unobserved);
        throttled();
        rereads();
        // A consumer works through one partition after the other, and leaves the rest alone meanwhile.
        if (!it.open(member.assigned(), at -> it.hasBacklog(at) && it.hasMoved(at)).isEmpty()) return;
        notFetching();
        notCommitting();
    }

    private List<TopicPartition> tracked(BiPredicate<TopicPartition, Track> test) {
        return it.open(tracks.keySet(), at -> test.test(at, tracks.get(at)));
    }

    private void refused() {
        tracked((at, track) -> !PASSING.contains(track.is().lastError()) && !it.hasMoved(at)
                && track.is().lastError() == track.was().lastError()).stream()
                .collect(Collectors.groupingBy(at -> tracks.get(at).is().lastError())).forEach((error, its) ->
                        it.found(LagCause.REFUSED, member, its, name(member) + " got " + Errors.name(error)
                                + " for its latest fetch of " + names(its) + ".", MemberCauses.remedy(error)));
    }

    private void throttled() {
        ToLongFunction<Track> waitedMs = each -> each.last.reader().throttledMs() - each.first.reader().throttledMs();
        // Quotas count for each broker, and a muted connection fetches none of its partitions.
        Set<Integer> brokers = tracks.values().stream().filter(each -> waitedMs.applyAsLong(each) > 0)
                .map(each -> each.last.broker()).collect(Collectors.toSet());
        whole.throttled(tracks.values().stream().mapToLong(waitedMs).max().orElse(0),
                it.open(member.assigned(), at -> it.hasBacklog(at) && brokers.contains(
                        tracks.containsKey(at) ? tracks.get(at).last.broker() : it.is(at).leader())));
    }

    private void rereads() {
        for (TopicPartition at : tracked((at, track) -> it.isStalled(at) && track.is().repeats() >= REPEATS_MIN
                && (track.was().repeats() == 0 || track.was().repeatedOffset() == track.is().repeatedOffset())
                && track.is().repeats() > track.was().repeats()
                && track.is().repeatedOffset() >= it.is(at).lag().offset())) {
            Position position = tracks.get(at).is();
            it.found(new LagFinding(LagCause.REREADS, member.id(), List.of(at), position.repeatedOffset(),
                    name(member) + " has gone back " + many(position.repeats(), "time") + " to offset "
                            + position.repeatedOffset() + " of " + at + ", and its committed offset stands still.",
                    "Read the consumer's log for the error, and look at the records from that offset on. The fault may"
                            + " lie in one of them, or in something that the consumer calls."));
        }
    }

    private void notFetching() {
        boolean fetchesBacklog = !tracked((at, track) -> track.is().offset() > track.was().offset()
                && track.is().offset() < it.was(at).lag().end()).isEmpty();
        if (fetchesBacklog || it.steps.isBetweenSteps(member.assigned())) return;
        long patienceMs = Math.max(it.windowMs, it.steps.patienceMs());
        List<TopicPartition> idle = tracked((at, track) -> it.isStalled(at) && track.is().idleMs() >= patienceMs);
        whole.notFetching(idle, idle.stream().mapToLong(at -> tracks.get(at).is().idleMs()).min().orElse(0));
        // A broker that says nothing could be serving the member from a follower.
        if (!it.now.fetches().observed().gaps().isEmpty()) return;
        whole.notFetching(it.open(neverFetched, it::isStalled), it.windowMs);
    }

    private void notCommitting() {
        List<TopicPartition> ahead = tracked((at, track) -> it.isStalled(at) && track.is().idleMs() < it.windowMs
                && track.is().offset() > it.is(at).lag().next() && !mayBeQuiet(at));
        if (ahead.isEmpty() || !it.now.activity().isCoordinator()) return;
        List<TopicPartition> overdue = it.open(ahead, at -> tracks.get(at).was().offset() > it.is(at).lag().next()
                && uncommittedMs(at) >= it.commitPatienceMs());
        if (!overdue.isEmpty()) {
            it.found(LagCause.NOT_COMMITTING, member, overdue, gap(overdue), "Check enable.auto.commit, the code that"
                    + " commits, and the consumer's log for failed commits. Clients fetch ahead, so its processing may"
                    + " also be stuck: take a thread dump.");
        } else if (!it.steps.isBetweenSteps(ahead)) {
            it.facts.add(gap(ahead) + " Some applications commit that rarely, so this counts only after "
                    + span(it.commitPatienceMs()) + ".");
        }
    }

    /// librdkafka and KafkaJS commit only where they have read a record. If nobody knows where the member began, and it
    /// commits elsewhere, all records of this partition may be from before its time.
    private boolean mayBeQuiet(TopicPartition at) {
        return it.is(at).lag().next() < 0 && it.produced(at) == 0
                && it.commitAgeMs(member.assigned()) < it.commitPatienceMs();
    }

    /// For how long the member has had records without a commit, at least.
    private long uncommittedMs(TopicPartition at) {
        long recordAgeMs = it.is(at).lag().behindMs();
        return Math.min(Math.min(it.commitAgeMs(List.of(at)), tracks.get(at).is().firstAgeMs()),
                recordAgeMs < 0 ? Long.MAX_VALUE : recordAgeMs);
    }

    private String gap(List<TopicPartition> ahead) {
        TopicPartition at = ahead.getFirst();
        long offset = it.is(at).lag().offset();
        return name(member) + " has committed nothing new for " + names(ahead) + " in at least "
                + span(Math.max(it.windowMs, uncommittedMs(at))) + ". It fetches " + at + " at offset "
                + tracks.get(at).is().offset() + ", and "
                + (offset < 0 ? "the group has no offset there." : "the committed offset is " + offset + ".");
    }
}
