package moldau.base.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import moldau.base.LogDir;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.base.Work;

/// A pretended pool: a job waits for a while, happens at one moment, and is answered after another
/// while. Jobs of one lane follow each other; others overtake at random.
final class SimWork implements Work {
    /// How often a job looks whether its disk is still stalled.
    private static final long STALL_NANOS = 100_000_000;

    private final SimWorld world;
    /// Null if jobs wait for disks.
    private final RemoteService service;
    /// Null unless this is the queue of one log directory.
    private final LogDir directory;
    private final Chance chance;
    private final Map<LogDir, SimWork> directories = new HashMap<>();
    private final Map<Object, ArrayDeque<Item>> lanes = new HashMap<>();

    private record Item(Object lane, Job job, Loop answerOn, Done done) {}

    /// A pool whose jobs wait for the disks of its host.
    SimWork(SimWorld world, long entity) {
        this(world, "work", entity, null);
    }

    SimWork(SimWorld world, String name, long entity, RemoteService service) {
        this(world, service, null, new Chance(world.host().universe().seed(), name, entity));
    }

    private SimWork(SimWorld world, RemoteService service, LogDir directory, Chance chance) {
        this.world = world;
        this.service = service;
        this.directory = directory;
        this.chance = chance;
    }

    @Override
    public Work of(LogDir dir) {
        return directories.computeIfAbsent(dir, _ -> new SimWork(world, service, dir, chance));
    }

    @Override
    public void run(Object lane, Job job, Loop answerOn, Done done) {
        Item item = new Item(lane, job, answerOn, done);
        if (lane != null) {
            ArrayDeque<Item> waiting = lanes.get(lane);
            if (waiting != null) {
                waiting.add(item);
                world.queued(waiting.size());
                return;
            }
            lanes.put(lane, new ArrayDeque<>(2));
        }
        start(item);
    }

    private void start(Item item) {
        after(() -> {
            if (directory != null && world.host().disk(directory).ills().isStalled()) {
                world.universe().add(world.universe().nowNanos() + STALL_NANOS, 0, world, null, () -> start(item));
                return;
            }
            RuntimeException failure = null;
            // A job that tells the loops by itself, as a journal's writer does, must feel all of a slow disk's lag too.
            var mail = new ArrayList<Task>(0);
            if (item.answerOn == null && world.host().diskLagNanos() > 0) world.holdMailIn(mail);
            try {
                item.job.run();
            } catch (RuntimeException e) {
                failure = e;
            } finally {
                world.holdMailIn(null);
            }
            RuntimeException thrown = failure;
            after(() -> {
                mail.forEach(Task::run);
                finish(item, thrown);
            });
        });
    }

    private void finish(Item item, RuntimeException failure) {
        if (item.answerOn != null) {
            ((SimLoop) item.answerOn).deliver(() -> item.done.done(failure));
        }
        if (item.lane == null) return;
        Item next = lanes.get(item.lane).poll();
        if (next == null) {
            lanes.remove(item.lane);
        } else {
            start(next);
        }
    }

    private void after(Task task) {
        Universe universe = world.universe();
        long stalledUntil = service == null ? world.host().stalledUntilNanos() : service.stalledUntilNanos();
        long typical = service == null ? world.host().workNanos() : service.delayNanos();
        // A job waits twice: before it happens, and before it is answered.
        long lag = service == null ? world.host().diskLagNanos() / 2 : 0;
        long at = Math.max(universe.nowNanos(), stalledUntil) + lag + chance.tail(typical);
        universe.add(at, chance.bits(), world, null, task).waitsForDisk = service == null;
    }
}
