package moldau.broker.api;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Buffers;
import moldau.base.Loop;
import moldau.base.Work;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.state.cluster.TopicImage;

/// Holds the batches of a quiet partition, in order, while the end of its log is brought into the page cache. The
/// system reads a page before it appends to it, and would stop the event loop for that. On the shard's loop.
final class ColdAppends {
    /// If the directory's queue is longer than this, the loop reads the page after all.
    private static final long WAIT_MS_MAX = 500;

    private final Shard shard;
    private final Append append;
    /// Only the buffer pool limits their number.
    private final Map<Partition, List<Held>> held = new HashMap<>();

    interface Append {
        /// @param records borrowed until [Shard#writeGathered]
        void run(Producing.Part part, TopicImage topic, ByteBuffer records);
    }

    private record Held(Producing.Part part, TopicImage topic, Buffers.Lease copy) {}

    ColdAppends(Shard shard, Append append) {
        this.shard = shard;
        this.append = append;
    }

    /// @return false if the caller has to append the batch itself, now
    boolean holds(Producing.Part part, TopicImage topic, ByteBuffer records) {
        Partition partition = shard.held(topic.id(), part.index());
        List<Held> queue = held.isEmpty() ? null : held.get(partition);
        if (queue == null && endLoad(partition) instanceof Work.Job load) queue = begin(partition, load);
        if (queue == null) return false;
        Buffers.Lease copy = shard.loop().buffers().acquire(Math.max(1, records.remaining()));
        if (copy == null) {
            release(partition, queue);
            return false;
        }
        copy.bytes().put(records.duplicate()).flip();
        return queue.add(new Held(part, topic, copy));
    }

    /// @return null if nothing has to be loaded
    private Work.Job endLoad(Partition partition) {
        return partition == null || !partition.isLeader() ? null : shard.coldReads().endLoad(partition);
    }

    private List<Held> begin(Partition partition, Work.Job load) {
        var queue = new ArrayList<Held>(1);
        Loop.Timer deadline = shard.loop().at(shard.clock().nanosIn(WAIT_MS_MAX), () -> release(partition, queue));
        held.put(partition, queue);
        shard.work(partition).run(null, load, shard.loop(), failure -> {
            if (held.get(partition) == queue) deadline.cancel();
            release(partition, queue);
            shard.reportingBugs("cold read").done(failure);
        });
        return queue;
    }

    private void release(Partition partition, List<Held> queue) {
        if (held.get(partition) != queue) return;
        held.remove(partition);
        for (Held each : queue) each.part.guard().run(() -> append.run(each.part, each.topic, each.copy.bytes()));
        shard.writeGathered();
        for (Held each : queue) each.copy.release();
    }
}
