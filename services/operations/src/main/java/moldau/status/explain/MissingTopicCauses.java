package moldau.status.explain;

import static moldau.base.Amounts.span;
import static moldau.status.explain.Inquest.name;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.client.TopicPartition;
import moldau.status.MemberFetches;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterResponse.ClientPage;
import moldau.wire.message.DescribeClusterResponse.Miss;
import moldau.wire.observer.MembershipChange;
import moldau.wire.observer.TopicFingerprint;

/// Finds a topic that a member wants and does not get. Such a topic has no lag, so the group would look well.
record MissingTopicCauses(Inquest it) {

    /// The default of librdkafka's `topic.metadata.refresh.interval.ms`.
    private static final long REFRESH_MS = 300_000;
    private static final String REMEDY =
            "Check the spelling. Create the topic, or let the consumer's user describe it.";

    /// Reports one member at most, because all usually share their subscription.
    void examine(Set<TopicPartition> assigned) {
        Set<String> present = Stream.concat(assigned.stream(), it.now.partitions().keySet().stream())
                .map(TopicPartition::topic).collect(Collectors.toSet());
        for (Member member : it.now.members()) {
            if (subscribes(member, present) || asks(member)) return;
        }
        long observedMs = it.now.fetches().observed().byBroker().values().stream().mapToLong(ClientPage::observedMs)
                .min().orElse(REFRESH_MS);
        if (observedMs < REFRESH_MS && it.now.members().stream().anyMatch(each -> hasAskedEarlier(each, observedMs))) {
            it.facts.add("Whether librdkafka misses a subscribed topic is not known for another "
                    + span(REFRESH_MS - observedMs) + ", because a broker has just started.");
        }
    }

    /// librdkafka asks for its whole subscription when it joins, but not when it connects again.
    private boolean hasAskedEarlier(Member member, long observedMs) {
        boolean isLibrdkafka = it.now.fetches().clients(it.now.group().group(), member).stream()
                .anyMatch(each -> each.software().equals("librdkafka") || each.software().startsWith("confluent-"));
        return isLibrdkafka && it.now.activity().events().stream()
                .filter(each -> MembershipChange.of(each.change()) == MembershipChange.JOINED)
                .noneMatch(each -> each.memberId().equals(member.id()) && each.ageMs() < observedMs);
    }

    private boolean subscribes(Member member, Set<String> present) {
        List<String> missing = member.topics().stream().filter(each -> !present.contains(each)).toList();
        if (missing.isEmpty()) return false;
        it.found(LagCause.UNASSIGNED, member, List.of(), name(member) + " subscribes to "
                + Printable.escape(missing.getFirst()) + ", which nobody is assigned, and which does not exist or is"
                + " hidden from you.", REMEDY);
        return true;
    }

    /// librdkafka leaves such a topic out of its subscription, but asks for its metadata. That request names no group,
    /// so it counts only if its other topics are exactly the member's. Returns whether the member was reported.
    private boolean asks(Member member) {
        long subscribed = TopicFingerprint.of(member.topics().stream().distinct());
        Miss miss = it.now.fetches().clients(it.now.group().group(), member).stream()
                .flatMap(each -> each.misses().stream()).filter(each -> each.foundTopics() == subscribed)
                .min(Comparator.comparing(Miss::allowsCreation).thenComparingLong(Miss::ageMs)).orElse(null);
        if (miss == null) return false;
        String evidence = name(member) + " asked " + span(miss.ageMs()) + " ago for the member's topics, and in vain"
                + " for " + (miss.topic().isEmpty() ? "one that you may not describe"
                        : Printable.escape(miss.topic()) + " (" + Errors.name(miss.lastError()) + ")")
                + ". librdkafka leaves such a topic out of its subscription.";
        // By default, only librdkafka's producers allow the creation of topics.
        String other = miss.allowsCreation() ? "a producer" : groupWithSameSubscription(member);
        if (other == null) it.found(LagCause.UNASSIGNED, member, List.of(), evidence, REMEDY);
        else it.doubt(evidence + " The request may also be from " + other + " with the same client id and address.");
        return other == null;
    }

    /// Returns null if there is none.
    private String groupWithSameSubscription(Member member) {
        Set<String> topics = Set.copyOf(member.topics());
        return it.now.neighbors().entrySet().stream()
                .filter(group -> group.getValue().stream().filter(each -> MemberFetches.isAlike(member, each))
                        .anyMatch(each -> topics.equals(Set.copyOf(each.topics()))))
                .map(group -> "a member of group " + Printable.escape(group.getKey())).findFirst().orElse(null);
    }
}
