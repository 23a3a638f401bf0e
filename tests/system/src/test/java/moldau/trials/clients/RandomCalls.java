package moldau.trials.clients;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.clients.consumer.StickyAssignor;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.TopicPartition;

/// A program that makes the calls of a seed on a consumer and a producer, and returns all that it saw. Its twin has
/// other imports and has to see the same.
public final class RandomCalls implements BiFunction<TwinStage, Long, List<String>> {
    private static final int STEPS = 50;

    @Override
    public List<String> apply(TwinStage stage, Long seed) {
        var log = new CallLog(stage.name());
        // The first numbers of a `Random` are alike for seeds that are close.
        var run = new Run(stage, log, new Random(new SplittableRandom(seed).nextLong()));
        try {
            run.all();
        } catch (RuntimeException | AssertionError e) {
            log.say("the program failed", e + " at " + List.of(e.getStackTrace()));
        } finally {
            run.close();
        }
        return log.lines();
    }

    static List<TopicPartition> partitions(TwinStage stage) {
        return List.of(new TopicPartition(stage.topic("a"), 0), new TopicPartition(stage.topic("a"), 1),
                new TopicPartition(stage.topic("b"), 0));
    }

    static <T> T oneOf(Random random, List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static final class Run {
        private final TwinStage stage;
        private final CallLog log;
        private final Random random;
        private final TwinGroup group;
        private final TwinConsumer consumer;
        private final TwinProducer producer;
        private final List<Runnable> steps = new ArrayList<>();
        /// 0 for a list of topics, 1 for a pattern, 2 for a pattern that the broker matches.
        private int subscribesBy;
        private boolean hasOverstayed;

        Run(TwinStage stage, CallLog log, Random random) {
            this.stage = stage;
            this.log = log;
            this.random = random;
            Map<String, Object> settings = consumerSettings();
            boolean commitsWhenRevoked = settings.get("enable.auto.commit").equals(false) && random.nextBoolean();
            this.group = new TwinGroup(stage, log, settings, commitsWhenRevoked);
            this.consumer = new TwinConsumer(stage, log, random, group, settings);
            this.producer = new TwinProducer(stage, log, random, producerSettings());
            weigh(12, producer::send);
            weigh(6, producer::endTransaction);
            weigh(2, producer::sendBadRecord);
            weigh(1, producer::callOutOfOrder);
            weigh(1, producer::fence);
            weigh(1, producer::reopen);
            weigh(4, this::sendOffsets);
            weigh(10, consumer::readAll);
            weigh(6, consumer::readOne);
            weigh(6, consumer::seek);
            weigh(3, consumer::pauseOrResume);
            weigh(5, consumer::ask);
            weigh(7, consumer::commit);
            weigh(4, consumer::wakeUp);
            weigh(4, this::choosePartitions);
            weigh(1, this::unsubscribe);
            weigh(1, this::reopen);
            weigh(2, this::rebalance);
            weigh(3, this::expel);
        }

        private void weigh(int weight, Runnable step) {
            steps.addAll(Collections.nCopies(weight, step));
        }

        private Map<String, Object> consumerSettings() {
            var all = new HashMap<String, Object>(Map.of(
                    "group.protocol", oneOf(random, List.of("classic", "consumer")),
                    "enable.auto.commit", random.nextInt(3) == 0,
                    "auto.offset.reset", oneOf(random, List.of("earliest", "earliest", "latest", "none")),
                    "isolation.level", oneOf(random, List.of("read_committed", "read_committed", "read_uncommitted")),
                    "max.poll.records", oneOf(random, List.of(1, 1, 3, 500))));
            if (all.get("group.protocol").equals("classic")) {
                all.put("partition.assignment.strategy", oneOf(random, List.of(RangeAssignor.class,
                        RoundRobinAssignor.class, StickyAssignor.class, CooperativeStickyAssignor.class,
                        CooperativeStickyAssignor.class)).getName());
            }
            boolean isImpatient = random.nextInt(4) == 0;
            if (!isImpatient && random.nextInt(4) == 0) all.put("group.instance.id", "main");
            log.say("consumer", CallLog.sorted(all.entrySet().stream()
                    .map(each -> each.toString().replaceAll("=.*\\.", "=")).toList()));
            if (isImpatient) all.put("max.poll.interval.ms", stage.pollIntervalMs());
            if (all.get("group.protocol").equals("classic")) all.put("heartbeat.interval.ms", 100);
            // Automatic commits are left to rebalances and to close, whose moments are the same in both runs.
            all.putAll(Map.of("group.id", stage.name(), "client.id", "main", "auto.commit.interval.ms", 3_600_000,
                    "fetch.max.wait.ms", 50));
            return connected(all);
        }

        private Map<String, Object> producerSettings() {
            var all = new HashMap<String, Object>(Map.of(
                    "compression.type", oneOf(random, List.of("none", "none", "gzip", "lz4")),
                    "linger.ms", oneOf(random, List.of(0, 5, 100)),
                    "batch.size", oneOf(random, List.of(0, 100, 16_384))));
            if (random.nextInt(4) > 0) all.put("transactional.id", stage.name());
            else all.put("enable.idempotence", random.nextBoolean());
            log.say("producer", CallLog.sorted(all.entrySet()));
            all.putAll(Map.of("max.request.size", TwinProducer.REQUEST_BYTES_MAX, "transaction.timeout.ms", 900_000));
            return connected(all);
        }

        private Map<String, Object> connected(Map<String, Object> settings) {
            settings.putAll(Map.of("bootstrap.servers", stage.address(), "retry.backoff.ms", 10,
                    "metric.reporters", "", "enable.metrics.push", false));
            return settings;
        }

        void all() {
            producer.send();
            choosePartitions();
            for (int i = 0; i < STEPS; i++) {
                group.keepAlive();
                int before = log.lines().size();
                oneOf(random, steps).run();
                consumer.readWhereOvertaken();
                if (log.lines().size() > before) consumer.tellState();
            }
            log.run("close", group.consumer()::close);
            group.left();
            log.say("committed", stage.committed());
        }

        void close() {
            group.checkInterval();
            group.consumer().close();
            group.closeRival();
            producer.close();
        }

        /// Apache's classic consumer keeps its generation after `assign`, so that the group refuses its transactions.
        private void sendOffsets() {
            if (group.isClassic() && group.hasAssignedSinceLeaving()) return;
            producer.sendOffsets("of now", consumer.positions(), group.consumer().groupMetadata());
        }

        /// Now and then in a way that cannot be combined with the present one.
        private void choosePartitions() {
            boolean isFree = !group.isMember() && group.consumer().assignment().isEmpty() || random.nextInt(6) == 0;
            if (isFree ? random.nextInt(5) == 0 : !group.isMember()) assign();
            else subscribe(isFree ? oneOf(random, List.of(0, 0, 0, 1, group.isClassic() ? 0 : 2)) : subscribesBy);
        }

        private void assign() {
            List<TopicPartition> chosen = partitions(stage).subList(random.nextInt(2), 2 + random.nextInt(2));
            if (log.run("assign " + chosen, () -> group.consumer().assign(chosen))) group.assigned(chosen);
        }

        /// Beside the rival it always wants `a`, because chance would decide who of the two gets `b`.
        private void subscribe(int by) {
            String letters = oneOf(random, List.of("a", "ab", group.hasRival() ? "ab" : "b"));
            List<String> topics = letters.chars().mapToObj(each -> stage.topic(Character.toString(each))).toList();
            String pattern = stage.topic("[" + letters + "]");
            boolean isTaken = switch (by) {
                case 0 -> log.run("subscribe " + topics, () -> group.consumer().subscribe(topics, group));
                case 1 -> log.run("subscribe to pattern " + pattern,
                        () -> group.consumer().subscribe(Pattern.compile(pattern), group));
                default -> log.run("subscribe to the broker's pattern " + pattern,
                        () -> group.consumer().subscribe(new SubscriptionPattern(pattern), group));
            };
            if (!isTaken) return;
            subscribesBy = by;
            group.subscribed(Set.copyOf(topics), by > 0);
        }

        private void unsubscribe() {
            log.run("unsubscribe", group.consumer()::unsubscribe);
            group.left();
            consumer.tellState();
            group.tellIdentity();
            if (random.nextInt(4) > 0) choosePartitions();
        }

        /// Retention may overtake the group while its consumer is away.
        private void reopen() {
            if (random.nextBoolean()) log.run("wakeup", group.consumer()::wakeup);
            log.run("close", group.consumer()::close);
            group.left();
            log.run("commitSync after close", group.consumer()::commitSync);
            TopicPartition partition = oneOf(random, partitions(stage));
            TwinStage.Bounds bounds = stage.bounds(partition.topic(), partition.partition());
            long start = random.nextLong(bounds.start(), bounds.lastStable() + 1);
            stage.deleteRecords(partition.topic(), partition.partition(), start);
            log.say("records of " + partition + " are deleted", "before " + start);
            group.open();
            choosePartitions();
        }

        private void rebalance() {
            ConsumerGroupMetadata former = group.consumer().groupMetadata();
            Map<TopicPartition, OffsetAndMetadata> positions = consumer.positions();
            if (group.isMember() && group.isClassic() && random.nextInt(3) == 0) {
                log.run("enforceRebalance", group.consumer()::enforceRebalance);
                group.rejoin();
            } else if (!group.topics().equals(Set.of(stage.topic("b")))) {
                group.toggleRival();
            }
            if (group.isMember() && random.nextBoolean()) producer.sendOffsets("of before", positions, former);
        }

        /// The consumer goes on for a few calls before a poll tells it that it is out.
        private void expel() {
            if (!group.isMember()) return;
            Map<TopicPartition, OffsetAndMetadata> positions = consumer.positions();
            ConsumerGroupMetadata former = group.consumer().groupMetadata();
            if (group.isImpatient() && !hasOverstayed) {
                hasOverstayed = true;
                group.overstay();
                log.say("the poll interval", "passed");
            } else {
                stage.expel(former.memberId());
                log.say("the consumer", "was expelled");
            }
            if (random.nextBoolean()) group.tellIdentity();
            if (random.nextBoolean()) commitWhenOut();
            if (random.nextBoolean()) producer.sendOffsets("when out", positions, group.consumer().groupMetadata());
            log.say("committed", stage.committed());
            group.rejoin();
        }

        /// Apache's consumer may get such a commit through, so it must not change the offsets that are compared.
        private void commitWhenOut() {
            if (group.isClassic()) log.run("commitSync when out", group.consumer()::commitSync);
            else log.say("a commit with the consumer protocol when out", TwinGroup.takesCommit(group.consumer()));
        }
    }
}
