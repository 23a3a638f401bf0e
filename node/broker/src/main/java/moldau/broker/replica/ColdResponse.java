package moldau.broker.replica;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import moldau.base.Buffers;
import moldau.base.Loop;
import moldau.base.Work;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.wire.message.FetchResponse;

/// Holds a leader's response while the ends of its quiet logs are brought into the page cache. The system reads a page
/// before it appends to it, and would stop the event loop for that. To the fetcher, the response merely arrives later.
/// On the shard's loop.
final class ColdResponse {
    /// The response's busy partitions wait too. After this time, the loop reads the remaining pages itself.
    private static final long WAIT_MS_MAX = 100;

    private final Shard shard;
    private final Buffers.Lease records;
    private final FetchResponse copy;
    private final Consumer<FetchResponse> then;
    private int loading;
    private boolean isReleased;

    interface Members {
        /// @return null if the partition is not followed any more
        Followed find(FetchResponse.Topic topic, int index);
    }

    private ColdResponse(Shard shard, FetchResponse response, Buffers.Lease records, Consumer<FetchResponse> then) {
        this.shard = shard;
        this.records = records;
        this.then = then;
        this.copy = response.withResponses(response.responses().stream()
                .map(topic -> topic.withPartitions(topic.partitions().stream().map(this::copy).toList())).toList());
    }

    /// Gives the response to `then`, at once if nothing has to be loaded or there is no memory for a copy.
    static void whenCached(Shard shard, FetchResponse response, Members members, Consumer<FetchResponse> then) {
        var loads = new LinkedHashMap<Partition, Work.Job>();
        int bytes = 0;
        for (FetchResponse.Topic topic : response.responses()) {
            for (FetchResponse.Partition row : topic.partitions()) {
                if (row.records() == null || !row.records().hasRemaining()) continue;
                bytes += row.records().remaining();
                Followed of = members.find(topic, row.partitionIndex());
                Work.Job load = of == null ? null : shard.coldReads().endLoad(of.partition);
                if (load != null) loads.put(of.partition, load);
            }
        }
        Buffers.Lease records = loads.isEmpty() ? null : shard.loop().buffers().acquirePart(bytes);
        if (records == null) then.accept(response);
        else new ColdResponse(shard, response, records, then).load(loads);
    }

    private FetchResponse.Partition copy(FetchResponse.Partition row) {
        if (row.records() == null) return row;
        ByteBuffer all = records.bytes();
        int from = all.position();
        return row.withRecords(all.put(row.records().duplicate()).slice(from, row.records().remaining()));
    }

    private void load(Map<Partition, Work.Job> loads) {
        Loop.Timer deadline = shard.loop().at(shard.clock().nanosIn(WAIT_MS_MAX), this::release);
        loading = loads.size();
        loads.forEach((partition, load) -> shard.work(partition).run(null, load, shard.loop(), failure -> {
            shard.reportingBugs("cold read").done(failure);
            if (--loading > 0 || isReleased) return;
            deadline.cancel();
            release();
        }));
    }

    private void release() {
        isReleased = true;
        then.accept(copy);
        shard.writeGathered();
        records.release();
    }
}
