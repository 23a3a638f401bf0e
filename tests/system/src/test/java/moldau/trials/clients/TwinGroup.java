package moldau.trials.clients;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;

/// The consumer of [RandomCalls] and its rival, which wants topic `b`, and the way to the end of a rebalance.
///
/// How many polls a rebalance takes, and which records they return, depends on timing. So all partitions that stay
/// subscribed are paused meanwhile, and the listener's calls are told as a set.
final class TwinGroup implements ConsumerRebalanceListener {
    private static final Duration TICK = Duration.ofMillis(20);

    private final TwinStage stage;
    private final CallLog log;
    private final Map<String, Object> settings;
    private final boolean commitsWhenRevoked;
    private final Set<String> events = new TreeSet<>();
    /// What the listener's calls add up to.
    private final Set<TopicPartition> heard = new HashSet<>();
    private final Set<TopicPartition> toResume = new HashSet<>();
    private KafkaConsumer<String, String> consumer;
    private KafkaConsumer<String, String> rival;
    /// The subscribed topics; empty if the consumer is no member.
    private Set<String> topics = Set.of();
    private ConsumerGroupMetadata settled;
    private boolean hasAssigned;
    private long polledNanos;

    TwinGroup(TwinStage stage, CallLog log, Map<String, Object> settings, boolean commitsWhenRevoked) {
        this.stage = stage;
        this.log = log;
        this.settings = settings;
        this.commitsWhenRevoked = commitsWhenRevoked;
        open();
    }

    void open() {
        consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        settled = null;
    }

    KafkaConsumer<String, String> consumer() {
        return consumer;
    }

    boolean isMember() {
        return !topics.isEmpty();
    }

    boolean isClassic() {
        return settings.get("group.protocol").equals("classic");
    }

    boolean isImpatient() {
        return settings.containsKey("max.poll.interval.ms");
    }

    boolean hasRival() {
        return rival != null;
    }

    Set<String> topics() {
        return topics;
    }

    /// The consumer's identity when the group was last stable; null if it has not been a member.
    ConsumerGroupMetadata settled() {
        return settled;
    }

    ConsumerRecords<String, String> poll(Duration timeout) {
        checkInterval();
        polledNanos = System.nanoTime();
        return consumer.poll(timeout);
    }

    void checkInterval() {
        if (isImpatient() && isMember() && sincePollMs() > stage.pollIntervalMs() * 3L / 4) stage.stalled();
    }

    private long sincePollMs() {
        return (System.nanoTime() - polledNanos) / 1_000_000;
    }

    /// Polls for nothing if other calls have taken long.
    void keepAlive() {
        if (!isImpatient() || !isMember() || sincePollMs() < stage.pollIntervalMs() / 8) return;
        whilePaused(() -> poll(Duration.ZERO));
    }

    /// Lets the poll interval pass.
    void overstay() {
        stage.awaitGone(settled.memberId());
    }

    void whilePaused(Runnable step) {
        for (TopicPartition each : consumer.assignment()) {
            boolean isDropped = isMember() && !topics.contains(each.topic());
            if (!isDropped && !consumer.paused().contains(each)) toResume.add(each);
        }
        consumer.pause(toResume);
        try {
            step.run();
        } finally {
            toResume.retainAll(consumer.assignment());
            consumer.resume(toResume);
            toResume.clear();
        }
    }

    void subscribed(Set<String> wanted, boolean isByPattern) {
        // Apache's consumer returns records of former topics until it has matched a pattern.
        if (isByPattern) {
            consumer.pause(consumer.assignment().stream().filter(each -> !wanted.contains(each.topic())).toList());
        }
        boolean isNew = !wanted.equals(topics);
        if (!isMember()) polledNanos = System.nanoTime();
        topics = wanted;
        hasAssigned = false;
        settle(isNew);
    }

    /// The consumer has unsubscribed or closed.
    void left() {
        checkInterval();
        if (isMember()) seeOff(settled.memberId());
        topics = Set.of();
        tellEvents();
        if (rival != null) await(this::isRivalAlone);
    }

    /// A static member keeps its place until its session ends, which would take too long.
    private void seeOff(String memberId) {
        if (settings.containsKey("group.instance.id")) {
            boolean stays = stage.hasMember(memberId);
            log.say("the static member stays", stays);
            if (stays) stage.expel(memberId);
        }
        stage.awaitGone(memberId);
    }

    void rejoin() {
        polledNanos = System.nanoTime();
        settle(true);
    }

    /// The rival comes or goes. Its ids sort first, so that every assignor gives it the partition of `b`.
    void toggleRival() {
        if (rival == null) {
            var its = new HashMap<>(settings);
            its.remove("max.poll.interval.ms");
            its.replace("group.instance.id", "another");
            its.putAll(Map.of("client.id", "another", "enable.auto.commit", false, "auto.offset.reset", "latest"));
            rival = new KafkaConsumer<>(its, new StringDeserializer(), new StringDeserializer());
            rival.subscribe(List.of(stage.topic("b")));
        } else {
            String memberId = rival.groupMetadata().memberId();
            closeRival();
            seeOff(memberId);
        }
        log.say("rival", rival == null ? "left" : "joined");
        if (isMember()) settle(true);
        else if (rival != null) await(this::isRivalAlone);
    }

    void closeRival() {
        if (rival != null) rival.close();
        rival = null;
    }

    private boolean isRivalAlone() {
        rival.poll(TICK);
        ConsumerGroupMetadata its = rival.groupMetadata();
        return !rival.assignment().isEmpty() && takesCommit(rival)
                && stage.isStable(Map.of(its.memberId(), its.generationId()));
    }

    private void settle(boolean isNew) {
        whilePaused(() -> {
            awaitStable(isNew ? settled : null);
            if (!isClassic()) return;
            // Apache's leader joins once more if its cached metadata has changed. So that this makes no difference to
            // the listener's calls and the commits, both clients always do.
            consumer.enforceRebalance();
            awaitStable(consumer.groupMetadata());
        });
        settled = consumer.groupMetadata();
        tellEvents();
        log.say("assignment", CallLog.sorted(consumer.assignment()) + ", heard " + CallLog.sorted(heard));
    }

    /// The second look shows a rebalance that the first one's poll has only asked for.
    private void awaitStable(ConsumerGroupMetadata before) {
        await(() -> {
            if (!pollAndLook(before)) return false;
            int generation = consumer.groupMetadata().generationId();
            return pollAndLook(before) && generation == consumer.groupMetadata().generationId();
        });
    }

    private void await(BooleanSupplier condition) {
        TwinStage.await("the group is stable", 0, condition);
    }

    /// @param before an identity that the consumer must have left behind, or null
    private boolean pollAndLook(ConsumerGroupMetadata before) {
        for (var each : poll(TICK)) events.add("got a record of " + each.topic());
        if (rival != null) rival.poll(TICK);
        ConsumerGroupMetadata now = consumer.groupMetadata();
        if (now.equals(before) || !consumer.assignment().equals(expected())) return false;
        var epochs = new HashMap<>(Map.of(now.memberId(), now.generationId()));
        if (rival != null) {
            ConsumerGroupMetadata its = rival.groupMetadata();
            if (rival.assignment().isEmpty() || its.generationId() != now.generationId()) return false;
            epochs.put(its.memberId(), its.generationId());
        }
        return takesCommit(consumer) && (rival == null || takesCommit(rival)) && stage.isStable(epochs);
    }

    private Set<TopicPartition> expected() {
        var all = new HashSet<TopicPartition>();
        String a = stage.topic("a");
        if (topics.contains(a)) all.addAll(List.of(new TopicPartition(a, 0), new TopicPartition(a, 1)));
        if (topics.contains(stage.topic("b")) && rival == null) all.add(new TopicPartition(stage.topic("b"), 0));
        return all;
    }

    /// It also returns only after all earlier commits have been answered.
    static boolean takesCommit(KafkaConsumer<String, String> member) {
        try {
            member.commitSync(Map.of(new TopicPartition(TwinStage.PROBE, 0), new OffsetAndMetadata(0)));
            return true;
        } catch (RebalanceInProgressException | CommitFailedException e) {
            return false;
        }
    }

    private void tellEvents() {
        log.say("listener", events);
        events.clear();
    }

    /// Looks positions up at once, because what a lazy lookup finds depends on when it is made.
    private void findPositions(Collection<TopicPartition> partitions) {
        var lacking = new HashSet<TopicPartition>();
        for (TopicPartition each : partitions) {
            TwinStage.await(each + " has a position", 0, () -> {
                try {
                    return consumer.position(each) >= 0;
                } catch (NoOffsetForPartitionException e) {
                    lacking.addAll(e.partitions());
                    consumer.seekToBeginning(e.partitions());
                    return false;
                }
            });
        }
        for (TopicPartition each : lacking) events.add("no offset for " + each);
        if (!isMember()) tellEvents();
    }

    /// Whether the consumer has assigned partitions to itself after it had been a member.
    boolean hasAssignedSinceLeaving() {
        return settled != null && !isMember() && hasAssigned;
    }

    void assigned(Collection<TopicPartition> partitions) {
        hasAssigned = true;
        findPositions(partitions);
    }

    void tellIdentity() {
        String when = hasAssignedSinceLeaving() ? " after assign"
                : settled != null && !isMember() ? " after unsubscribe" : "";
        log.say("groupMetadata" + when, identity());
    }

    /// Generations and member ids differ from run to run, so they are told relative to the last stable group.
    private String identity() {
        ConsumerGroupMetadata now = consumer.groupMetadata();
        String generation = now.generationId() < 0 ? "no"
                : settled != null && now.generationId() == settled.generationId() ? "the last" : "another";
        String memberId = now.memberId().isEmpty() ? "no"
                : settled != null && now.memberId().equals(settled.memberId()) ? "the last" : "another";
        return now.groupId() + ", " + generation + " generation, " + memberId + " member id, " + now.groupInstanceId();
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        for (TopicPartition each : partitions) {
            events.add("assigned " + each + (heard.add(each) ? "" : " twice")
                    + (consumer.paused().contains(each) ? " paused" : ""));
        }
        consumer.pause(partitions);
        toResume.addAll(partitions);
        findPositions(partitions);
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        gone("revoked ", partitions);
        if (!commitsWhenRevoked || partitions.isEmpty()) return;
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (var each : partitions) offsets.put(each, new OffsetAndMetadata(consumer.position(each), "revoked"));
        events.add("commit " + CallLog.outcome(() -> {
            consumer.commitSync(offsets);
            return CallLog.OK;
        }));
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        gone("lost ", partitions);
        if (!partitions.isEmpty()) events.add("lost as " + identity());
    }

    private void gone(String how, Collection<TopicPartition> partitions) {
        for (TopicPartition each : partitions) {
            events.add(how + each + (heard.remove(each) ? "" : " twice")
                    + (consumer.assignment().contains(each) ? "" : " too late"));
        }
    }
}
