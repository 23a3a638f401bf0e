package moldau.status.explain;

import static moldau.base.Amounts.span;
import static moldau.status.explain.Inquest.name;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.wire.message.DescribeClusterResponse.Event;
import moldau.wire.observer.EventText;
import moldau.wire.observer.MembershipChange;

/// The causes that a group's events show.
record RebalanceCauses(Inquest it) {

    private static final long RECENT_MS = 20_000;
    private static final int LIVES_MIN = 3;
    private static final int REJOINS_MIN = 5;
    /// Events that are further apart leave time to judge the members. They may also be deployments, runs of a job, or
    /// attempts to cure another fault.
    private static final long RAPID_MS = 60_000;
    private static final Set<LagCause> NOT_FROM_REBALANCES = Set.of(LagCause.NO_LEADER, LagCause.REFUSED,
            LagCause.UNASSIGNED, LagCause.OPEN_TRANSACTION, LagCause.THROTTLED, LagCause.REREADS, LagCause.QUEUE_LIMIT);

    /// Whether rebalances follow each other so fast that nothing else can be said about the members.
    boolean areRapid() {
        List<Event> series = series();
        return !series.isEmpty() && periodMs(series) < RAPID_MS;
    }

    /// Call it after all other rules, because orderly restarts are a cause only of a backlog that has no better one.
    void repeated() {
        List<Event> series = series();
        if (series.isEmpty()) return;
        boolean areLives = MembershipChange.of(series.getLast().change()).isDeparture();
        String evidence = evidence(series, areLives ? "joined and went" : "began a rebalance");
        boolean areOrderly = !areLives
                || series.stream().allMatch(each -> MembershipChange.of(each.change()) == MembershipChange.LEFT);
        if (areOrderly && !areRapid() && !mayCauseBacklog()) {
            it.facts.add(evidence);
            return;
        }
        it.found(new LagFinding(LagCause.REPEATED_REBALANCES, series.getLast().memberId(), List.of(), -1, evidence,
                areLives ? "Read that consumer's log for crashes and restarts. If it needs longer than"
                        + " max.poll.interval.ms between polls, raise that or lower max.poll.records."
                        : "Find out why that consumer subscribes again, or why the topics that match its subscription"
                                + " keep changing."));
    }

    private boolean mayCauseBacklog() {
        var behind = new HashSet<>(it.behind());
        it.findings.stream().filter(each -> NOT_FROM_REBALANCES.contains(each.cause()))
                .forEach(each -> each.partitions().forEach(behind::remove));
        return !behind.isEmpty();
    }

    /// Returns the events that keep repeating; empty if none do.
    private List<Event> series() {
        List<Event> events = it.now.activity().events().stream()
                .filter(each -> each.ageMs() < Inquest.HISTORY_MS).toList();
        List<Event> lives = shortLives(events);
        if (lives.size() >= LIVES_MIN && goesOn(lives)) return lives;
        List<Event> rejoins = rejoins(events);
        return rejoins.size() >= REJOINS_MIN && goesOn(rejoins) ? rejoins : List.of();
    }

    /// Returns the departures of members that joined after the previous such departure. In a rolling restart, all that
    /// leave were there before the first one left, so it counts once, whatever the clients call themselves.
    private static List<Event> shortLives(List<Event> events) {
        var joined = new HashSet<String>();
        var departures = new ArrayList<Event>();
        for (Event each : events) {
            MembershipChange change = MembershipChange.of(each.change());
            if (change == MembershipChange.JOINED) joined.add(each.memberId());
            if (change == null || !change.isDeparture() || !joined.contains(each.memberId())) continue;
            departures.add(each);
            joined.clear();
        }
        return departures;
    }

    /// Returns the rebalances that one member has begun since anybody came or went. Cooperative assignors need a few
    /// after each such change.
    private static List<Event> rejoins(List<Event> events) {
        var byMember = new LinkedHashMap<String, List<Event>>();
        for (Event each : events) {
            MembershipChange change = MembershipChange.of(each.change());
            if (change == MembershipChange.REJOINED || change == MembershipChange.RESUBSCRIBED) {
                byMember.computeIfAbsent(each.memberId(), _ -> new ArrayList<>()).add(each);
            } else if (change == MembershipChange.JOINED || change != null && change.isDeparture()) {
                byMember.clear();
            }
        }
        return byMember.values().stream().max(Comparator.comparingInt(List::size)).orElse(List.of());
    }

    /// Whether the next of the series is not overdue yet.
    private static boolean goesOn(List<Event> series) {
        return series.getLast().ageMs() <= Math.max(RECENT_MS, periodMs(series) * 3 / 2);
    }

    private static long periodMs(List<Event> series) {
        return (series.getFirst().ageMs() - series.getLast().ageMs()) / (series.size() - 1);
    }

    private static String evidence(List<Event> series, String deed) {
        Event last = series.getLast();
        boolean isOne = series.stream()
                .allMatch(each -> each.clientId().equals(last.clientId()) && each.host().equals(last.host()));
        return (isOne ? name(last.clientId(), last.host()) : "Members") + " " + deed + " " + series.size()
                + " times in the last " + span(series.getFirst().ageMs() + 999) + ". The latest, "
                + span(last.ageMs()) + " ago: " + EventText.of(last) + ".";
    }

    /// Whether the assignment has stayed in force between the samples. A member that has just got its partitions, or
    /// waits for them, cannot be judged.
    boolean isSettled() {
        return it.before.group().state().equals("Stable") && it.now.group().state().equals("Stable")
                && !hasRebalanced();
    }

    private boolean hasRebalanced() {
        return it.now.activity().events().stream().anyMatch(each -> each.ageMs() <= it.windowMs
                && MembershipChange.of(each.change()) == MembershipChange.REBALANCED);
    }

    void waits() {
        it.facts.add("The group was rebalancing, so its members were not judged. Try again when it is stable.");
        if (hasRebalanced()) return;
        // KafkaJS takes no step in a rebalance while a partition has no leader, so the member may not be to blame.
        boolean lacksLeader = it.findings.stream().anyMatch(each -> each.cause() == LagCause.NO_LEADER);
        for (Member member : it.now.members()) {
            if (!isAwaited(it.before, member) || !isAwaited(it.now, member)) continue;
            String evidence =
                    name(member) + " has not taken its step in the rebalance for at least " + span(it.windowMs) + ".";
            if (lacksLeader) {
                it.facts.add(evidence + " Some clients wait there until each partition has a leader.");
                continue;
            }
            it.found(LagCause.REBALANCE_WAITS, member, List.of(), evidence,
                    "A consumer takes that step when it polls. Check that its process runs, and take a thread dump."
                            + " The group goes on without it after max.poll.interval.ms, or when its session ends.");
        }
    }

    private static boolean isAwaited(GroupSample sample, Member member) {
        return sample.activity().members().stream()
                .anyMatch(each -> each.isAwaited() && each.memberId().equals(member.id()));
    }
}
