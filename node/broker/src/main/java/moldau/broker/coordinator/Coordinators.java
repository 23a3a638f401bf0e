package moldau.broker.coordinator;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import moldau.base.metrics.Durations;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.state.Decision;
import moldau.state.Machine;
import moldau.state.PendingReply;
import moldau.state.Refusal;
import moldau.state.Reply;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One shard's coordinators for one internal topic, with a state machine for each partition that it leads. On the
/// shard's loop.
final class Coordinators<R, M extends Machine<R>> {

    private static final Logger LOG = LoggerFactory.getLogger(Coordinators.class);

    private final String topic;
    private final RecordFormat<R> format;
    private final Supplier<M> making;
    private final int commitTimeoutMs;
    private final Hosted.Complaints complaints;
    private final TreeMap<Integer, Hosted<R, M>> byPartition = new TreeMap<>();
    private final Standbys<R, M> standbys;
    private Durations loadTimes = Durations.NONE;

    /// @param making creates an empty state machine
    /// @param commitTimeoutMs how long responses wait for their records to be replicated
    Coordinators(
            Shard shard, String topic, RecordFormat<R> format, Supplier<M> making, int commitTimeoutMs,
            BiConsumer<Partition, RuntimeException> cannotLoad) {
        this.topic = topic;
        this.format = format;
        this.making = making;
        this.commitTimeoutMs = commitTimeoutMs;
        this.complaints = cannotLoad::accept;
        this.standbys = new Standbys<>(shard, format, making);
    }

    /// Keeps the partition's state ready for the case that this broker is elected.
    void follows(Partition partition) {
        if (partition.name().topic().equals(topic)) standbys.follow(partition);
    }

    void stop() {
        standbys.stop();
    }

    /// @param first gets the new coordinator before it loads the partition
    void leads(Partition partition, Consumer<Hosted<R, M>> first) {
        if (!partition.name().topic().equals(topic)) return;
        Standby<R, M> standby = standbys.take(partition);
        M machine = standby == null ? making.get() : standby.machine();
        long firstOffset = standby == null ? partition.log().startOffset() : standby.nextOffset();
        var hosted = new Hosted<>(partition, machine, format, commitTimeoutMs, complaints);
        byPartition.put(partition.name().partition(), hosted);
        first.accept(hosted);
        partition.shard().witness().saw("coordinates", new ObservedCoordinator<>(partition, hosted, format, making),
                partition.name().partition(), partition.leaderEpoch());
        hosted.start(firstOffset, ms -> {
            loadTimes = loadTimes.plus(ms);
            // A new cluster has a hundred empty partitions, which say nothing.
            if (partition.log().endOffset() == 0) return;
            LOG.info("Loaded {} in {} ms. This broker is now its coordinator", partition.name(), ms);
        });
    }

    void leadsNoMore(Partition partition) {
        if (!partition.name().topic().equals(topic)) return;
        var hosted = byPartition.remove(partition.name().partition());
        if (hosted != null) hosted.end();
    }

    Durations loadTimes() {
        return loadTimes;
    }

    /// Returns all coordinators, including those that are still loading.
    Iterable<Hosted<R, M>> all() {
        return byPartition.values();
    }

    /// Shows each coordinator that has loaded its partition to `visitor`, and returns those partitions.
    List<Integer> visitActive(Consumer<M> visitor) {
        var visited = new ArrayList<Integer>();
        byPartition.forEach((partition, hosted) -> {
            if (!hosted.isActive()) return;
            visitor.accept(hosted.machine());
            visited.add(partition);
        });
        return visited;
    }

    /// @return null if we do not lead that partition
    Hosted<R, M> at(int partition) {
        return byPartition.get(partition);
    }

    /// Passes a request to a partition's coordinator. The reply comes on this shard's loop.
    <A> void ask(int partition, Reply<A> reply, Function<M, Function<PendingReply<A>, Decision<R, A>>> question) {
        Hosted<R, M> hosted = byPartition.get(partition);
        if (hosted == null) reply.refused(Refusal.NOT_LEADER);
        else hosted.ask(reply, question);
    }
}
