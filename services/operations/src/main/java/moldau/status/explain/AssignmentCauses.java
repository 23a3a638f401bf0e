package moldau.status.explain;

import static moldau.base.Amounts.span;
import static moldau.status.explain.Inquest.name;
import static moldau.status.explain.Inquest.names;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.client.TopicPartition;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterResponse.Client;
import moldau.wire.message.DescribeClusterResponse.Event;
import moldau.wire.message.DescribeClusterResponse.Use;
import moldau.wire.observer.EventText;
import moldau.wire.observer.MembershipChange;
import moldau.wire.observer.UseKind;

/// The causes for which partitions have no member.
record AssignmentCauses(Inquest it) {

    private static final long RECENT_MS = 60_000;
    private static final int REFUSED_MAX = 3;

    /// Reports the clients that try in vain to get into the group.
    void refusedJoins() {
        for (Client client : it.now.refused().stream().filter(each -> !each.uses().isEmpty() && !isTool(each))
                .filter(each -> each.uses().getFirst().errorAgeMs() < RECENT_MS).limit(1).toList()) {
            Use use = client.uses().getFirst();
            it.found(LagCause.REFUSED, null, List.of(), name(client.clientId(), client.host()) + ", as "
                    + Printable.escape(client.user()) + ", got " + Errors.name(use.lastError()) + " "
                    + span(use.errorAgeMs()) + " ago.", MemberCauses.remedy(use.lastError()));
        }
        var latest = new LinkedHashMap<String, Event>();
        for (Event each : it.now.activity().events()) {
            MembershipChange change = MembershipChange.of(each.change());
            String client = name(each.clientId(), each.host());
            if (change == MembershipChange.REFUSED && each.ageMs() < Inquest.HISTORY_MS) latest.put(client, each);
            if (change == MembershipChange.JOINED || change == MembershipChange.REPLACED) {
                latest.remove(client);
                // KafkaJS gives up after a refusal. Once it is repaired, it may come back from another address.
                latest.values().removeIf(refusal -> refusal.ageMs() >= RECENT_MS);
            }
        }
        latest.values().stream().limit(REFUSED_MAX).forEach(each -> it.found(LagCause.REFUSED, null, List.of(),
                span(each.ageMs()) + " ago, " + EventText.of(each) + ".",
                "Compare that consumer's group.protocol, assignors, session.timeout.ms and group.instance.id with the"
                        + " other members' and with the brokers' limits. Its log has the error."));
    }

    /// Whoever only wants to look at a group is refused at the same request as a consumer. That is likely just before
    /// somebody with more rights looks.
    private static boolean isTool(Client client) {
        return client.isNode() || client.clientId().matches("moldau|console|adminclient-\\d+");
    }

    void noMembers() {
        List<TopicPartition> all = it.open(_ -> true);
        if (commitsWithoutMembers(all)) {
            it.facts.add("The group commits without members, as consumers do that assign partitions themselves.");
            new RateCauses(it).compare(null, all);
            return;
        }
        List<TopicPartition> behind = it.open(at -> it.is(at).lag().records() > 0);
        Departure.last(it.now.activity()).ifPresent(last -> leftAfterDenial(last, behind));
        // A member that has only just left may be restarting. One that the coordinator has removed is in trouble.
        boolean mayRestart = !it.before.members().isEmpty() && lastDeparture()
                .filter(each -> MembershipChange.of(each.change()) != MembershipChange.LEFT).isEmpty();
        if (mayRestart || behind.isEmpty() && !it.now.partitions().isEmpty()) {
            it.facts.add("The group has no members at the moment.");
        } else if (it.findings.stream().noneMatch(each -> each.cause() == LagCause.REFUSED)) {
            it.found(LagCause.NO_MEMBERS, null, behind,
                    (behind.isEmpty() ? "It has no offsets that you may see."
                            : "No member reads " + names(behind) + ". " + it.lag(behind))
                            + lastDeparture()
                                    .map(each -> " " + span(each.ageMs()) + " ago, " + EventText.of(each) + ".")
                                    .orElse(""),
                    "Start its consumers, and check their group.id. If they assign partitions themselves, as Flink"
                            + " does, they show only by their commits.");
        }
    }

    private boolean commitsWithoutMembers(List<TopicPartition> all) {
        if (it.now.isQueue() || !it.before.members().isEmpty()) return false;
        if (all.stream().anyMatch(it::hasMoved)) return true;
        long ageMs = it.commitAgeMs(all);
        return ageMs < 2 * it.now.activity().commitIntervalMs() && lastDeparture().isEmpty();
    }

    private Optional<Event> lastDeparture() {
        return Departure.last(it.now.activity()).map(Departure::event);
    }

    /// Some clients leave their group at the first refusal, and do not try again.
    private void leftAfterDenial(Departure last, List<TopicPartition> behind) {
        Set<String> topics = behind.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        new MemberCauses(it, last.member()).uses(it.now)
                .filter(each -> !UseKind.WRITES.is(each) && each.lastError() == Errors.TOPIC_AUTHORIZATION_FAILED)
                .filter(each -> topics.contains(each.name()) || it.now.partitions().isEmpty())
                .filter(each -> each.idleMs() == each.errorAgeMs()
                        && Math.abs(each.errorAgeMs() - last.event().ageMs()) < RECENT_MS)
                .findFirst().ifPresent(use -> it.found(LagCause.REFUSED, last.member(), behind, name(last.member())
                        + " got " + Errors.name(use.lastError()) + " for " + Printable.escape(use.name()) + " "
                        + span(use.errorAgeMs()) + " ago. It was the last member, and went "
                        + span(last.event().ageMs()) + " ago.",
                        MemberCauses.remedy(use.lastError()) + " Then start the consumer again."));
    }

    void unassigned() {
        Set<TopicPartition> assigned = Stream.of(it.before, it.now).flatMap(each -> each.members().stream())
                .flatMap(each -> each.assigned().stream()).collect(Collectors.toSet());
        List<TopicPartition> left = it.open(at -> !assigned.contains(at) && it.isStalled(at));
        if (assigned.isEmpty() && it.findings.stream().noneMatch(each -> each.cause() == LagCause.REFUSED)) {
            it.found(LagCause.UNASSIGNED, null, left, "No member has any partition.",
                    "Check that the topics that the members subscribe to exist, and that they may describe them.");
        } else if (!assigned.isEmpty()) {
            if (!it.now.isQueue()) new MissingTopicCauses(it).examine(assigned);
            for (Member each : it.now.members()) ignoredSubscription(each, left);
            left = it.open(left, _ -> true);
            if (left.isEmpty()) return;
            it.found(LagCause.UNASSIGNED, null, left, "No member has " + names(left) + ". " + it.lag(left),
                    "Check the members' subscriptions. New partitions are assigned after metadata.max.age.ms at the"
                            + " latest. If the group has given up the topic, delete its offsets there.");
        }
    }

    /// Some assignors, such as KafkaJS's, hand out only the topics that the group's leader subscribes to.
    private void ignoredSubscription(Member member, List<TopicPartition> unassigned) {
        List<TopicPartition> wanted = it.open(unassigned, at -> member.topics().contains(at.topic())
                && it.now.members().stream().anyMatch(other -> !other.topics().contains(at.topic())));
        if (wanted.isEmpty()) return;
        it.found(LagCause.UNASSIGNED, member, wanted, name(member) + " subscribes to " + wanted.getFirst().topic()
                + ", and other members do not. No member has " + names(wanted) + ". " + it.lag(wanted),
                "Give applications with different subscriptions different values of group.id. Some clients assign only"
                        + " the topics of the group's leader.");
    }
}
