package moldau.status.explain;

import static moldau.base.Amounts.many;
import static moldau.base.Amounts.number;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import moldau.base.Amounts;
import moldau.base.Printable;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.client.TopicPartition;
import moldau.status.LagTotal;
import moldau.status.PartitionLag;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeClusterResponse.QueuePartition;
import moldau.wire.observer.ObservedText;

/// Two samples of a group, and what the rules have made of them so far. A partition that one finding explains is not
/// offered to later rules.
final class Inquest {

    /// Older events explain nothing. It is long enough for three members in turn to exceed the default of
    /// `max.poll.interval.ms`.
    static final long HISTORY_MS = 1_800_000;

    private static final int NAMED_MAX = 5;

    final GroupSample before;
    final GroupSample now;
    final long windowMs;
    final Map<TopicPartition, QueuePartition> queuesBefore;
    final Map<TopicPartition, QueuePartition> queues;
    final List<LagFinding> findings = new ArrayList<>();
    final Set<String> facts = new LinkedHashSet<>();
    final CommitSteps steps = new CommitSteps(this);

    private final Set<TopicPartition> explained = new HashSet<>();
    private final Map<TopicPartition, Long> commitAgesBefore;
    private final Map<TopicPartition, Long> commitAges;
    private boolean hasDoubt;

    Inquest(GroupSample before, GroupSample now) {
        this.before = before;
        this.now = now;
        this.windowMs = Math.max(1, now.atMs() - before.atMs());
        this.commitAgesBefore = commitAges(before);
        this.queuesBefore = queues(before);
        this.queues = queues(now);
        this.commitAges = commitAges(now);
    }

    private static Map<TopicPartition, QueuePartition> queues(GroupSample sample) {
        var all = new TreeMap<TopicPartition, QueuePartition>();
        sample.activity().queues().forEach(each -> all.put(new TopicPartition(each.topic(), each.partition()), each));
        return all;
    }

    private static Map<TopicPartition, Long> commitAges(GroupSample sample) {
        return sample.activity().commits().stream().collect(Collectors.toMap(
                each -> new TopicPartition(each.topic(), each.partition()), DescribeClusterResponse.Commit::ageMs));
    }

    /// Returns the partitions of both samples that are not explained yet, and pass the test.
    List<TopicPartition> open(Predicate<TopicPartition> test) {
        return open(now.partitions().keySet(), test);
    }

    List<TopicPartition> open(Collection<TopicPartition> among, Predicate<TopicPartition> test) {
        return among.stream().filter(at -> was(at) != null && is(at) != null && !explained.contains(at)).filter(test)
                .sorted().toList();
    }

    GroupSample.Partition was(TopicPartition at) {
        return before.partitions().get(at);
    }

    GroupSample.Partition is(TopicPartition at) {
        return now.partitions().get(at);
    }

    /// Whether the group has still not finished the records that were there at the first sample. Without a position,
    /// any record may be one of those.
    boolean hasBacklog(TopicPartition at) {
        PartitionLag lag = is(at).lag();
        return lag.end() >= 0 && lag.records() != 0 && !is(at).hasOnlyMarkers()
                && Math.max(lag.next(), is(at).start()) < was(at).lag().end();
    }

    /// Returns the partitions that have a backlog, whether explained or not.
    List<TopicPartition> behind() {
        return now.partitions().keySet().stream().filter(at -> was(at) != null && hasBacklog(at)).toList();
    }

    boolean hasMoved(TopicPartition at) {
        if (was(at).lag().offset() != is(at).lag().offset()) return true;
        return now.isQueue() && consumed(at) > 0;
    }

    boolean isStalled(TopicPartition at) {
        return hasBacklog(at) && !hasMoved(at);
    }

    long produced(TopicPartition at) {
        return was(at).lag().end() < 0 ? 0 : Math.max(0, is(at).lag().end() - was(at).lag().end());
    }

    /// A share group finishes records in any order, so its leaders count them.
    long consumed(TopicPartition at) {
        if (queuesBefore.containsKey(at) && queues.containsKey(at)) {
            return Math.max(0, queues.get(at).finished() - queuesBefore.get(at).finished());
        }
        return was(at).lag().next() < 0 ? 0 : Math.max(0, is(at).lag().next() - was(at).lag().next());
    }

    /// Returns how long ago the group last committed for any of the partitions; `Long.MAX_VALUE` if it never has.
    long commitAgeMs(Collection<TopicPartition> partitions) {
        return youngest(commitAges, partitions);
    }

    /// Returns the time between the commits that the two samples show; -1 if it is not known.
    long betweenCommitsMs(Collection<TopicPartition> partitions) {
        long wasMs = youngest(commitAgesBefore, partitions);
        long isMs = youngest(commitAges, partitions);
        return wasMs == Long.MAX_VALUE || isMs == Long.MAX_VALUE ? -1 : windowMs + wasMs - isMs;
    }

    private static long youngest(Map<TopicPartition, Long> ages, Collection<TopicPartition> partitions) {
        return partitions.stream().mapToLong(each -> ages.getOrDefault(each, Long.MAX_VALUE)).min()
                .orElse(Long.MAX_VALUE);
    }

    /// For how long the group may go without a commit before that means something. Many applications commit only once
    /// in a minute, so a group whose rhythm is not known gets longer than that.
    long commitPatienceMs() {
        return Math.max(now.activity().commitsRegularly() ? 20_000 : 90_000, 3 * now.activity().commitIntervalMs());
    }

    /// @param member null if the finding concerns none
    void found(LagCause cause, Member member, List<TopicPartition> partitions, String evidence, String nextStep) {
        found(new LagFinding(cause, member == null ? null : member.id(), partitions, -1, evidence, nextStep));
    }

    void found(LagFinding finding) {
        findings.add(finding);
        explained.addAll(finding.partitions());
    }

    /// Reports a cause that needs no remedy. It is only a fact if records may wait in other partitions, because it
    /// would pass for the cause of those.
    void foundHarmless(LagCause cause, List<TopicPartition> partitions, String evidence, String nextStep) {
        if (behind().isEmpty() && now.isWhole()) found(cause, null, partitions, evidence, nextStep);
        else excuse(partitions, evidence);
    }

    /// Notes a trouble that may be another client's. Nobody is blamed for it, but the group is not called well.
    void doubt(String fact) {
        if (!hasDoubt) facts.add(fact);
        hasDoubt = true;
    }

    boolean hasDoubt() {
        return hasDoubt;
    }

    /// These partitions wait for a reason that is no fault.
    void excuse(Collection<TopicPartition> partitions, String why) {
        explained.addAll(partitions);
        facts.add(why);
    }

    /// Returns a sentence about the lag in these partitions.
    String lag(Collection<TopicPartition> partitions) {
        LagTotal total = LagTotal.of(partitions.stream().map(each -> is(each).lag()).toList());
        if (total.hasUnknownLag() && total.knownRecords() == 0) return "The lag there is unknown.";
        return "The lag there is " + (total.hasUnknownLag() ? "at least " : "") + many(total.knownRecords(), "record")
                + ".";
    }

    String perSecond(long records, long ms) {
        double rate = records * 1e3 / ms;
        return (rate < 10 ? String.format(Locale.ROOT, "%.1f", rate) : number(Math.round(rate))) + " records/s";
    }

    static String names(List<TopicPartition> partitions) {
        return Amounts.some(partitions, NAMED_MAX);
    }

    /// Begins a sentence.
    static String name(Member member) {
        return name(member.clientId(), member.host());
    }

    static String name(String clientId, String host) {
        return "Client " + Printable.escape(clientId) + " at " + Printable.escape(ObservedText.address(host));
    }
}
