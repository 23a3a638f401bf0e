package moldau.state.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import moldau.state.share.Acknowledgement.Kind;
import moldau.state.share.DeliveryRules.LettersFor;
import moldau.wire.Uuid;

/// One partition worked off by members that accept, reject, release, renew, dawdle and die, while leaders come and
/// go and old ones do not know it. It checks what a queue promises:
///
/// - nobody is given a record that another holds, one that is no record, or one beyond its delivery limit;
/// - only who holds a record can say anything of it;
/// - a record whose acceptance was confirmed is not delivered again;
/// - where the group asks for it: none is given before its time, within its delay, expired, or while an earlier one
///   of its key is not stored as accepted or given up;
/// - in the end each record was accepted or has a dead letter, and the stored start is the log's end.
final class SimulatedQueue {
    private static final int MEMBERS = 4;
    private static final int KEYS = 6;

    private final SplittableRandom random;
    private final SimulatedStates states;
    private final SharePartitionKey key;
    private final DeliveryRules rules;
    private final Map<Long, Job> traits = new HashMap<>();
    /// First and last offsets; markers are not among `jobs`, and neither is what was compacted away.
    private final TreeMap<Long, Long> batches = new TreeMap<>();
    private final TreeSet<Long> jobs = new TreeSet<>();
    private final Set<Long> done = new HashSet<>();
    /// Offsets, and the epoch of the leader that confirmed them.
    private final Map<Long, Integer> confirmed = new HashMap<>();
    private final List<Held> held = new ArrayList<>();
    private Leader leader;
    private Leader deposed;
    private long end;
    private long nowMs;

    private record Held(String member, Leader from, StateBatch records) {}

    private record Job(long key, long notBeforeMs, long expiresMs) {}

    private record Lock(String member, long untilMs) {}

    SimulatedQueue(SplittableRandom random, SimulatedStates states, int partition) {
        this.random = random;
        this.states = states;
        this.key = new SharePartitionKey("g", Uuid.TWO, partition);
        this.rules = new DeliveryRules(1_000, 4, 20, true, LettersFor.ALL, random.nextInt(3) == 0 ? Scheduling.NONE
                : new Scheduling(random.nextInt(2) * 100, 300, random.nextBoolean() ? "at" : "", random.nextBoolean(),
                        random.nextBoolean() ? 0 : -1));
        initialize();
    }

    private void initialize() {
        states.ask(new ShareStateRequest.Initialize(key, 2, ShareProgress.UNKNOWN), answer -> {
            if (answer.isRefusal()) initialize();
            else leader = new Leader(0);
        });
    }

    boolean isFinished() {
        return states.stored(key).lag(end) == 0;
    }

    void checkFinished() {
        assertEquals(end, states.stored(key).start());
        for (long each : jobs) assertTrue(done.contains(each), "offset " + each + " is lost");
    }

    void step(long now) {
        nowMs = now;
        if (leader == null) return;
        boolean isCalm = states.isHealthy;
        if (!isCalm && leader.machine != null && random.nextInt(8) == 0) produce();
        if (!isCalm && random.nextInt(90) == 0) {
            deposed = leader;
            leader = new Leader(leader.epoch + 1);
        }
        if (leader.hasEnded) leader = new Leader(leader.epoch);
        Leader asked = !isCalm && deposed != null && random.nextInt(4) == 0 ? deposed : leader;
        String member = "m" + random.nextInt(MEMBERS);
        if (asked.serves()) asked.step(member, isCalm);
        if (!held.isEmpty() && random.nextInt(3) > 0) answer(held.remove(random.nextInt(held.size())), isCalm);
    }

    private void produce() {
        if (random.nextInt(6) == 0) end += random.nextInt(30);
        boolean isMarker = random.nextInt(6) == 0;
        long first = end;
        end += isMarker ? 1 : 1 + random.nextInt(9);
        batches.put(first, end - 1);
        for (long each = first; !isMarker && each < end; each++) {
            jobs.add(each);
            boolean isLater = !rules.scheduling().notBeforeHeader().isEmpty() && random.nextInt(3) == 0;
            boolean expires = rules.scheduling().ttlMs() >= 0 && random.nextInt(4) == 0;
            traits.put(each, new Job(random.nextInt(KEYS), isLater ? nowMs + random.nextInt(3_000) : 0,
                    expires ? nowMs + random.nextInt(3_000) : Long.MAX_VALUE));
        }
    }

    private RecordTraits traits(long offset) {
        Job job = traits.get(offset);
        return new RecordTraits(offset, job.key, job.notBeforeMs > 0 ? job.notBeforeMs : -1, job.notBeforeMs - nowMs,
                job.expiresMs < nowMs);
    }

    private void answer(Held some, boolean isCalm) {
        if (!some.from.serves() || !isCalm && random.nextInt(10) == 0) return;
        StateBatch all = some.records;
        long last = random.nextLong(all.first(), all.last() + 1);
        if (last < all.last()) held.add(new Held(some.member, some.from, part(all, last + 1, all.last())));
        Kind kind = isCalm ? Kind.ACCEPT : Kind.values()[1 + random.nextInt(4)];
        if (kind == Kind.RENEW) held.add(new Held(some.member, some.from, part(all, all.first(), last)));
        some.from.acknowledge(some.member, new Acknowledgement(all.first(), last, kind));
    }

    private static StateBatch part(StateBatch of, long first, long last) {
        return new StateBatch(first, last, of.state(), of.deliveries());
    }

    /// Hosts a share partition as a broker does.
    private final class Leader {
        final int epoch;
        /// Every fourth leader has next to no memory, and every fourth next to no room for its state. The others have
        /// room for a few copies, or for many.
        final QueueMemory memory = new QueueMemory(random.nextInt(4) == 0 ? random.nextInt(6_000) : 100_000);
        final ComputedRecords records = new ComputedRecords(SimulatedQueue.this::traits, 12_000 >> random.nextInt(8));
        final boolean isShortOfRoom = random.nextInt(4) == 0;
        final Map<Long, Lock> locks = new HashMap<>();
        final Map<Long, Long> releasedMs = new HashMap<>();
        List<Long> accepted = new ArrayList<>();
        SharePartition machine;
        boolean isWriting;
        boolean hasEnded;

        Leader(int epoch) {
            this.epoch = epoch;
            states.ask(new ShareStateRequest.Read(key, epoch), stored -> {
                hasEnded = stored.isRefusal();
                if (hasEnded) return;
                if (stored.progress().start() >= 0) {
                    machine = new SharePartition(stored.progress(), room(stored), memory.open());
                    return;
                }
                // The group begins at the latest offset.
                ShareProgress first = ShareProgress.startingAt(end);
                states.ask(new ShareStateRequest.Write(key, 2, epoch, first), written -> {
                    hasEnded = written.isRefusal();
                    if (!hasEnded) machine = new SharePartition(first, room(written), memory.open());
                });
            });
        }

        private int room(ShareStateResult answer) {
            return isShortOfRoom ? 1 : answer.roomBytes();
        }

        boolean serves() {
            return machine != null && !hasEnded;
        }

        void step(String member, boolean isCalm) {
            if (machine.nextDeadlineMs() <= nowMs) machine.expire(rules, nowMs);
            locks.values().removeIf(lock -> lock.untilMs <= nowMs);
            if (!isCalm && random.nextInt(25) == 0) {
                machine.releaseAll(member, rules, nowMs);
                locks.values().removeIf(lock -> lock.member.equals(member));
            } else if (random.nextInt(3) == 0) {
                fetch(member);
            }
            flush();
        }

        private void fetch(String member) {
            var demand = new Acquisition.Demand(member, 1 + random.nextInt(12), random.nextBoolean(), 6);
            var acquisition = new Acquisition(machine, rules, demand, end, nowMs);
            for (var batch : batches.entrySet()) {
                long next = acquisition.nextOffset();
                if (next == SharePartition.NOTHING) break;
                if (batch.getValue() < next) continue;
                long last = batch.getValue();
                if (jobs.contains(batch.getKey())) acquisition.offer(batch.getKey(), last, records);
                else acquisition.pass(last);
            }
            acquisition.takeUpcoming(20_000, true,
                    entry -> new UpcomingRecord.Loaded(traits(entry.offset()), entry.copy()));
            assertTrue(!demand.isExact() || acquisition.count() <= demand.recordsMax(), "more than was asked for");
            for (StateBatch each : acquisition.acquired()) {
                assertTrue(each.deliveries() <= rules.deliveriesMax(), "too often: " + each);
                for (long at = each.first(); at <= each.last(); at++) {
                    assertTrue(jobs.contains(at), "no record at " + at);
                    assertTrue(confirmed.getOrDefault(at, Integer.MAX_VALUE) > epoch, "again after its end: " + at);
                    assertNull(locks.put(at, new Lock(member, nowMs + rules.lockMs())), "held by two: " + at);
                    checkScheduling(at);
                }
                held.add(new Held(member, this, each));
            }
        }

        private void checkScheduling(long at) {
            Job job = traits.get(at);
            assertTrue(job.notBeforeMs <= nowMs && nowMs <= job.expiresMs, "not in its time: " + at);
            assertTrue(releasedMs.getOrDefault(at, Long.MIN_VALUE) + rules.scheduling().backoffMs() <= nowMs,
                    "within its delay: " + at);
            if (!rules.scheduling().isOrderedByKey() || job.key == RecordTraits.NO_KEY) return;
            // What counts is what a new leader would find, and not what this one believes.
            SharePartition stored = new SharePartition(states.stored(key), 1, new QueueMemory(0).open());
            for (long earlier : jobs.headSet(at)) {
                DeliveryState state = stored.stateOf(earlier);
                boolean isOpen = state == DeliveryState.AVAILABLE || state == DeliveryState.ACQUIRED;
                assertTrue(!isOpen || traits.get(earlier).key != job.key, at + " before " + earlier + " of its key");
            }
        }

        void acknowledge(String member, Acknowledgement said) {
            machine.expire(rules, nowMs);
            locks.values().removeIf(lock -> lock.untilMs <= nowMs);
            long first = Math.max(said.first(), machine.start());
            boolean holds = LongStream.rangeClosed(said.kind() == Kind.RENEW ? said.first() : first, said.last())
                    .allMatch(at -> locks.containsKey(at) && locks.get(at).member.equals(member));
            assertEquals(holds, machine.acknowledge(member, List.of(said), rules, nowMs) == null, said.toString());
            for (long at = first; holds && at <= said.last(); at++) {
                locks.remove(at);
                if (said.kind() == Kind.RENEW) locks.put(at, new Lock(member, nowMs + rules.lockMs()));
                if (said.kind() == Kind.RELEASE) releasedMs.put(at, nowMs);
                if (said.kind() == Kind.ACCEPT) accepted.add(at);
            }
            done.addAll(accepted);
            flush();
        }

        private void flush() {
            if (isWriting || hasEnded) return;
            if (!machine.hasChanged()) {
                List<StateBatch> dead = machine.nextDeadLetters(3);
                if (dead.isEmpty()) return;
                for (StateBatch each : dead) {
                    LongStream.rangeClosed(each.first(), each.last()).forEach(done::add);
                    machine.archived(each.first(), each.last());
                }
            }
            isWriting = true;
            List<Long> waiting = accepted;
            accepted = new ArrayList<>();
            write(new ShareStateRequest.Write(key, 2, epoch, machine.takeChange()), waiting);
        }

        private void write(ShareStateRequest.Write question, List<Long> waiting) {
            states.ask(question, written -> {
                if (written.isRefusal() && random.nextInt(4) > 0) {
                    write(question, waiting);
                    return;
                }
                isWriting = false;
                hasEnded = written.isRefusal();
                if (!hasEnded) machine.written(room(written));
                if (!hasEnded) for (long each : waiting) confirmed.merge(each, epoch, Math::min);
            });
        }
    }
}
