package moldau.status.explain;

import static moldau.base.Amounts.many;
import static moldau.base.Amounts.span;
import static moldau.status.explain.Inquest.names;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.client.TopicPartition;
import moldau.status.GroupPosition;
import moldau.status.LagScope;
import moldau.status.LagTotal;
import moldau.wire.message.DescribeClusterResponse.Event;
import moldau.wire.observer.EventText;

/// Why a group does not move, as far as two samples show it. A cause is named only on evidence in both. No I/O.
///
/// @param summary sentences with the verdict, the group's state and its lag
/// @param facts sentences about what was seen, and proves no cause
/// @param skipped sentences that name what could not be checked
/// @param events the oldest first
/// @param isWorthWatching whether a later second sample would say more
public record GroupExplanation(String group, Verdict verdict, String summary, List<LagFinding> findings,
        List<String> facts, List<String> skipped, List<Event> events, boolean isWorthWatching) {

    public enum Verdict {
        CAUSE_FOUND("Cause found"),
        NOT_STUCK("Not stuck"),
        CAUSE_NOT_VISIBLE("Cause not visible");

        private final String title;

        Verdict(String title) {
            this.title = title;
        }
    }

    public static GroupExplanation of(GroupSample before, GroupSample now) {
        var it = new Inquest(before, now);
        examine(it);
        var rebalances = new RebalanceCauses(it);
        rebalances.repeated();
        List<TopicPartition> unknown = it.open(at -> it.is(at).lag().records() < 0);
        List<TopicPartition> stalled = it.open(at -> it.isStalled(at) && it.is(at).lag().records() > 0);
        if (!unknown.isEmpty()) it.facts.add("The lag in " + names(unknown) + " is unknown.");
        if (!stalled.isEmpty()) it.facts.add("The offsets in " + names(stalled) + " stood still. " + it.lag(stalled));
        if (now.partitions().isEmpty()) it.facts.add("The group reads no partition that you may see.");
        boolean isWell = unknown.isEmpty() && stalled.isEmpty() && !now.partitions().isEmpty() && now.isWhole()
                && !it.hasDoubt() && before.partitions().keySet().containsAll(now.partitions().keySet())
                && (now.members().isEmpty() || rebalances.isSettled() || it.behind().isEmpty());
        Verdict verdict = !it.findings.isEmpty() ? Verdict.CAUSE_FOUND
                : isWell && !it.steps.isWaiting() ? Verdict.NOT_STUCK : Verdict.CAUSE_NOT_VISIBLE;
        boolean isEarly = verdict == Verdict.CAUSE_NOT_VISIBLE && it.steps.isWaiting();
        return new GroupExplanation(now.group().group(), verdict,
                (isEarly ? "Cannot tell yet" : verdict.title) + ". " + state(it),
                it.findings.stream().sorted(Comparator.comparing(LagFinding::cause)).toList(), List.copyOf(it.facts),
                now.skipped(), now.activity().events(), isEarly && it.steps.isWorthTheWait());
    }

    private static void examine(Inquest it) {
        var assignments = new AssignmentCauses(it);
        var rebalances = new RebalanceCauses(it);
        new PartitionCauses(it).noLeader();
        new PartitionCauses(it).outsideTheLog();
        new PartitionCauses(it).onlyMarkers();
        new QueueCauses(it).notDue();
        assignments.refusedJoins();
        if (rebalances.areRapid()) return;
        if (it.now.members().isEmpty()) {
            assignments.noMembers();
        } else if (Stream.of(it.before, it.now).allMatch(each -> each.group().state().equals("NotReady"))) {
            // A streams group gets no tasks while a topic of its topology is missing.
            assignments.unassigned();
        } else if (!rebalances.isSettled()) {
            rebalances.waits();
        } else if (it.now.isQueue() || !GroupPosition.readers(it.now.group()).isEmpty()) {
            examineMembers(it);
            assignments.unassigned();
        }
    }

    private static void examineMembers(Inquest it) {
        var earlier = it.before.members().stream().collect(Collectors.toMap(Member::id, each -> each));
        var alive = new ArrayList<Member>();
        for (Member member : it.now.members()) {
            if (!earlier.containsKey(member.id())) continue;
            var causes = new MemberCauses(it, member);
            causes.denied();
            if (causes.silent()) continue;
            alive.add(member);
            if (it.now.isQueue()) continue;
            new FetchCauses(it, earlier.get(member.id()), member).examine();
            new RateCauses(it).compare(member, member.assigned());
        }
        if (it.now.isQueue()) new QueueCauses(it).examine(alive);
    }

    private static String state(Inquest it) {
        return "The group is " + it.now.group().state() + " with " + many(it.now.members().size(), "member")
                + ". Its lag is " + lag(it.now) + ", and " + span(it.windowMs) + " earlier it was " + lag(it.before)
                + ".";
    }

    private static String lag(GroupSample sample) {
        LagTotal total = sample.total();
        boolean mayBeMore = total.hasUnknownLag() || !sample.isWhole() || LagScope.isHidden(sample.group());
        if (sample.partitions().isEmpty() || mayBeMore && total.knownRecords() == 0) return "unknown";
        return (mayBeMore ? "at least " : "") + many(total.knownRecords(), "record");
    }

    /// As the command and the console give it.
    public Map<String, Object> json() {
        var json = new LinkedHashMap<String, Object>();
        json.put("group", group);
        json.put("verdict", verdict.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        json.put("summary", summary);
        json.put("findings", findings.stream().map(LagFinding::json).toList());
        json.put("facts", facts);
        json.put("skipped", skipped);
        json.put("events", events.stream().map(each -> new TreeMap<>(Map.of("ageMs", each.ageMs(),
                "change", each.change(), "member", each.memberId(), "clientId", each.clientId(), "host", each.host(),
                "reason", each.clientReason(), "text", EventText.of(each)))).toList());
        return json;
    }
}
