package moldau.client.parallel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import moldau.client.TopicPartition;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;

/// Random lives of a schedule, beside a model that knows only sets of offsets. `-Dseeds=N` runs more of them.
class WorkScheduleModelTest {
    @Test
    void itKeepsOrderSkipsNothingAndCommitsExactly() {
        for (int seed = 0; seed < Integer.getInteger("seeds", 150); seed++) {
            try {
                new Life(seed).live();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    /// A partition as the broker has it, and what its present owner has done.
    private static final class Modelled {
        final TopicPartition name;
        final TreeMap<Long, ConsumerRecord<byte[], byte[]>> log = new TreeMap<>();
        final Map<Long, Integer> failures = new HashMap<>();
        final Map<Long, Long> dueMs = new HashMap<>();
        OffsetAndMetadata commit;
        Set<Long> committedDone = Set.of();
        Set<Long> done;
        long logEnd;
        long position;
        int ownership;

        Modelled(int index) {
            name = new TopicPartition("t", index);
        }
    }

    private record Run(HeldRecord held, Modelled of, int ownership) {}

    private static final class Life {
        private static final int POLL_MAX = 8;

        private final Random random;
        private final WorkRules rules;
        private final int charsMax;
        private final List<Modelled> partitions = new ArrayList<>();
        private final List<Run> running = new ArrayList<>();
        private WorkSchedule schedule;
        private long nowMs;

        Life(int seed) {
            random = new Random(seed * 7919L);
            rules = new WorkRules(ProcessingOrder.values()[seed % 3], random.nextInt(1, 20), random.nextInt(1, 80),
                    Long.MAX_VALUE, 2, 20);
            charsMax = List.of(0, 36, 40, 4096, 4096).get(random.nextInt(5));
            for (int index = random.nextInt(3); index >= 0; index--) partitions.add(filled(new Modelled(index)));
            crash();
        }

        private Modelled filled(Modelled partition) {
            int keys = random.nextInt(1, 15);
            for (int i = 0; i < 60; i++) {
                if (random.nextInt(10) == 0) partition.logEnd += 1L << random.nextInt(12);
                byte[] key = random.nextInt(10) == 0 ? null : new byte[] {(byte) random.nextInt(keys)};
                long offset = partition.logEnd++;
                partition.log.put(offset, new ConsumerRecord<>("t", partition.name.partition(), offset, key, null));
            }
            // The marker of a transaction.
            partition.logEnd++;
            return partition;
        }

        void live() {
            for (int step = 0; step < 500; step++) {
                Modelled some = partitions.get(random.nextInt(partitions.size()));
                int dice = random.nextInt(200);
                if (dice < 40) poll(some);
                else if (dice < 100) start();
                else if (dice < 160) end(random.nextInt(4) > 0);
                else if (dice < 175) nowMs += random.nextInt(5);
                else if (dice < 195) commit(some);
                else if (dice < 197) revoke(some);
                else if (dice < 199) lose(some);
                else crash();
            }
            for (int step = 0; step < 1000 && !isAllDone(); step++) {
                nowMs += rules.delayMsMax();
                partitions.forEach(this::poll);
                start();
                end(true);
            }
            assertTrue(isAllDone(), "it is stuck");
            for (Modelled each : partitions) {
                commit(each);
                assertEquals(new OffsetAndMetadata(each.logEnd), each.commit);
            }
            assertTrue(schedule.isIdle());
        }

        private boolean isAllDone() {
            return running.isEmpty() && partitions.stream()
                    .allMatch(each -> each.position == each.logEnd && each.done.containsAll(each.log.keySet()));
        }

        private void poll(Modelled partition) {
            if (schedule.toPause().contains(partition.name)) return;
            var records = partition.log.tailMap(partition.position).values().stream()
                    .limit(random.nextInt(1, POLL_MAX + 1)).toList();
            partition.position = records.isEmpty() ? partition.logEnd : records.getLast().offset() + 1;
            schedule.add(partition.name, records, partition.position);
            long held = partitions.stream().mapToLong(each -> each.log.headMap(each.position).keySet().stream()
                    .filter(offset -> !each.done.contains(offset)).count()).sum();
            assertTrue(held < rules.recordsMax() + POLL_MAX, "too much is held");
        }

        private void start() {
            HeldRecord held = schedule.start(nowMs);
            if (held != null) {
                Modelled of = partitions.stream().filter(each -> each.name.equals(held.progress.partition))
                        .findFirst().orElseThrow();
                assertTrue(mayStart(of, held.record), () -> held + " has started");
                running.add(new Run(held, of, of.ownership));
            } else if (charsMax == 4096) {
                for (Modelled each : partitions) {
                    for (var record : each.log.headMap(each.position).values()) {
                        assertFalse(mayStart(each, record), () -> record + " is held up");
                    }
                }
            }
        }

        private boolean mayStart(Modelled of, ConsumerRecord<byte[], byte[]> record) {
            return running.size() < rules.concurrency() && !of.done.contains(record.offset())
                    && of.dueMs.getOrDefault(record.offset(), 0L) <= nowMs
                    && running.stream().noneMatch(run -> run.of == of && collide(run.held.record, record))
                    && of.log.headMap(record.offset()).values().stream()
                            .noneMatch(earlier -> collide(earlier, record) && !of.done.contains(earlier.offset()));
        }

        private boolean collide(ConsumerRecord<byte[], byte[]> one, ConsumerRecord<byte[], byte[]> other) {
            return one.offset() == other.offset() || rules.order() == ProcessingOrder.PARTITION
                    || rules.order() == ProcessingOrder.KEY && one.key() != null
                            && Arrays.equals(one.key(), other.key());
        }

        private void end(boolean succeeds) {
            if (running.isEmpty()) return;
            // The latest ends first more often than not, which leaves old records behind.
            Run run = running.remove(random.nextBoolean() ? running.size() - 1 : random.nextInt(running.size()));
            if (succeeds) schedule.succeeded(run.held);
            else schedule.failed(run.held, nowMs);
            if (run.ownership != run.of.ownership) return;
            long offset = run.held.offset();
            if (succeeds) {
                run.of.done.add(offset);
            } else {
                int failures = run.of.failures.merge(offset, 1, Integer::sum);
                run.of.dueMs.put(offset, nowMs + (long) Math.min(20, Math.pow(2, failures)));
            }
        }

        private void commit(Modelled partition) {
            OffsetAndMetadata commit = schedule.toCommit(List.of(partition.name)).get(partition.name);
            if (commit == null) {
                assertEquals(Set.of(), partition.done);
                return;
            }
            assertTrue(commit.metadata().length() <= charsMax);
            UnfinishedOffsets told = UnfinishedOffsets.of(commit);
            for (long offset : partition.log.keySet()) {
                assertEquals(partition.done.contains(offset), offset < told.end() && !told.offsets().contains(offset));
            }
            partition.commit = commit;
            partition.committedDone = Set.copyOf(partition.done);
        }

        private void revoke(Modelled partition) {
            schedule.halt(List.of(partition.name));
            for (int left = random.nextInt(10); left > 0; left--) end(random.nextBoolean());
            for (HeldRecord held = schedule.start(nowMs); held != null; held = schedule.start(nowMs)) {
                TopicPartition name = held.progress.partition;
                assertFalse(name.equals(partition.name), "a record of a halted partition has started");
                Modelled of = partitions.stream().filter(each -> each.name.equals(name)).findFirst().orElseThrow();
                running.add(new Run(held, of, of.ownership));
            }
            commit(partition);
            lose(partition);
        }

        private void lose(Modelled partition) {
            schedule.drop(List.of(partition.name));
            assign(partition);
        }

        private void crash() {
            schedule = new WorkSchedule(rules, charsMax);
            running.clear();
            partitions.forEach(this::assign);
        }

        /// The log is compacted a little between owners.
        private void assign(Modelled partition) {
            partition.log.keySet().removeIf(_ -> random.nextInt(40) == 0);
            partition.ownership++;
            partition.done = new HashSet<>(partition.committedDone);
            partition.failures.clear();
            partition.dueMs.clear();
            partition.position = partition.commit == null ? 0 : partition.commit.offset();
            schedule.assign(partition.name, partition.commit);
        }
    }
}
