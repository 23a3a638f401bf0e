package moldau.status.explain;

import static moldau.status.explain.Inquest.name;
import static moldau.status.explain.Inquest.names;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.client.TopicPartition;

/// Compares how fast partitions are written and read. The partitions of one member count together, because a consumer
/// works through one after the other.
record RateCauses(Inquest it) {

    /// Fewer records say nothing about a rate.
    private static final long RECORDS_MIN = 10;
    /// A partition is hot if it gets so many times the mean of its topic's other partitions.
    private static final int HOT_FACTOR = 4;

    /// @param member null to judge the group as a whole
    void compare(Member member, Collection<TopicPartition> among) {
        List<TopicPartition> known = it.open(among, at -> it.was(at).lag().records() >= 0
                && it.is(at).lag().records() >= 0);
        List<TopicPartition> behind = it.open(known, it::hasBacklog);
        if (behind.stream().noneMatch(it::hasMoved)) {
            it.steps.awaitNext(behind);
            return;
        }
        long produced = known.stream().mapToLong(it::produced).sum();
        long consumed = known.stream().mapToLong(it::consumed).sum();
        long backlog = known.stream().mapToLong(at -> Math.max(0, it.is(at).lag().records() - it.produced(at))).sum();
        // Offsets advance in steps. Without the times of the commits, the samples may hold one step less than is due.
        long betweenMs = it.betweenCommitsMs(known);
        long readMs = betweenMs > 0 ? betweenMs : it.windowMs;
        // The lag drops at each commit however slow the member is, so its growth follows from the rates.
        double growth = (double) produced * readMs / it.windowMs - consumed;
        // Commits that are merely rare leave no more than one step's records waiting.
        boolean isFarBehind = betweenMs > 0 && backlog > (double) produced * readMs / it.windowMs;
        double margin = isFarBehind && it.steps.isLongWatch() ? 0.95 : betweenMs > 0 || it.now.isQueue() ? 0.85 : 0.5;
        String rates = (member == null ? "The group" : name(member)) + " finishes " + it.perSecond(consumed, readMs)
                + ", and its partitions get " + it.perSecond(produced, it.windowMs) + ".";
        boolean isSlower = (double) consumed / readMs < margin * produced / it.windowMs;
        boolean isUnsure = betweenMs <= 0 && produced > 0 || isFarBehind && growth >= RECORDS_MIN;
        if (isSlower && growth >= RECORDS_MIN && backlog > produced / 10) report(member, behind, rates);
        else if (isUnsure && it.steps.awaitsMore()) it.facts.add(rates);
        else if (growth < 0) it.excuse(behind, rates + " It is catching up.");
        else it.facts.add(rates);
    }

    private void report(Member member, List<TopicPartition> behind, String rates) {
        TopicPartition busiest = Collections.max(behind, Comparator.comparingLong(it::produced));
        var others = it.now.partitions().keySet().stream()
                .filter(at -> at.topic().equals(busiest.topic()) && !at.equals(busiest) && it.was(at) != null)
                .mapToLong(it::produced).summaryStatistics();
        long hot = it.produced(busiest);
        if (!it.now.isQueue() && others.getCount() > 0 && hot > HOT_FACTOR * others.getAverage()
                && hot > 2 * others.getMax()) {
            it.found(LagCause.HOT_PARTITION, member, List.of(busiest), rates + " " + busiest + " gets "
                    + 100 * hot / (hot + others.getSum()) + " % of its topic's records. " + it.lag(List.of(busiest)),
                    "More members do not help with one partition. Spread the keys better, or process its records in"
                            + " parallel. moldau sql can count the records of each key.");
        } else {
            boolean mayGrow = it.now.isQueue() || it.now.members().size() < it.now.partitions().size();
            it.found(LagCause.TOO_SLOW, member, behind,
                    rates + " It is behind in " + names(behind) + ". " + it.lag(behind),
                    mayGrow ? "Add members, or make the processing faster."
                            : "Each member has one partition at most. Add partitions and members, or make the"
                            + " processing faster.");
        }
    }
}
