package moldau.state.cluster;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import moldau.state.Decision;
import moldau.state.Machine;
import moldau.state.PendingReply;
import moldau.wire.message.BrokerHeartbeatRequest;
import moldau.wire.message.BrokerHeartbeatRequest.Drained;
import moldau.wire.message.BrokerHeartbeatResponse.Planned;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.PartitionChangeRecord;
import moldau.wire.record.RemoveTopicRecord;

/// Keeps each [PlannedChange] back until the leader that it replaces has let its followers catch up. A request is
/// answered when all its changes are made, but no partition waits for another.
///
/// The leader is asked in the response to its heartbeat. So that it sends one at once, the controller writes a change
/// of its registration that changes nothing. Only the active controller knows what waits: after a failover the request
/// is sent again.
public final class PlannedChanges {
    /// This is longer than a leader waits for its followers, so it ends only for a leader that does not respond.
    public static final long WAIT_MS_MAX = 3_000;
    /// Beyond this many, the oldest changes stop waiting.
    private static final int WAITING_MAX = 500_000;

    /// In the order of their deadlines.
    private final Set<Waiting> waiting = new LinkedHashSet<>();
    private Listener listener = (_, _) -> {};
    private boolean hasNews;

    public interface Listener {
        /// These partitions were taken from a leader that had not drained them.
        void timedOut(int leader, List<String> partitions);
    }

    private record Leadership(int broker, Planned partition) {}

    private static final class Waiting {
        Plan plan;
        /// Its place among the results of its plan.
        int position;
        String topic;
        PlannedChange change;
        Leadership asked;
        boolean isDrained;

        int index() {
            return asked.partition.partitionIndex();
        }

        String name() {
            return topic + "-" + index();
        }
    }

    /// The changes of one request, or of one periodic election.
    private static final class Plan implements PlannedChange.Sink {
        final Scene scene;
        final long deadlineMs;
        final Output output;
        final List<Problem> results = new ArrayList<>();
        final Set<Waiting> open = new LinkedHashSet<>();
        /// Null if nobody waits for a response.
        Supplier<PendingReply.Given<?>> response;

        Plan(Scene scene, long nowMs) {
            this.scene = scene;
            this.deadlineMs = nowMs + WAIT_MS_MAX;
            this.output = new Output(scene.image());
        }

        @Override
        public Problem submit(String topic, int index, PlannedChange change) {
            var records = new ArrayList<MetadataRecord>(0);
            results.add(change.decide(scene, records));
            if (ended(scene.image(), records) instanceof Leadership leadership) {
                var it = new Waiting();
                it.plan = this;
                it.position = results.size() - 1;
                it.topic = topic;
                it.change = change;
                output.ask(it, leadership);
                open.add(it);
            } else {
                output.records.addAll(records);
            }
            return results.getLast();
        }
    }

    /// The records of one decision.
    private record Output(ClusterImage image, List<MetadataRecord> records, Set<Integer> asked) {
        Output(ClusterImage image) {
            this(image, new ArrayList<>(), new HashSet<>());
        }

        void ask(Waiting change, Leadership leadership) {
            change.asked = leadership;
            change.isDrained = false;
            if (asked.add(leadership.broker)) records.add(Heartbeats.change(image.broker(leadership.broker)));
        }
    }

    PlannedChanges() {}

    void listener(Listener listener) {
        this.listener = listener;
    }

    /// Makes all changes of a request without a handover, as Apache Kafka does.
    static <A> Decision<MetadataRecord, A> atOnce(Scene scene, Function<PlannedChange.Sink, A> request) {
        var records = new ArrayList<MetadataRecord>();
        A response = request.apply((_, _, change) -> change.decide(scene, records));
        return Decision.of(records, response);
    }

    /// @param request submits its changes, and makes a response of their results. If some have to wait, it is called
    ///     again for the final results, and must submit the same.
    <A> Decision<MetadataRecord, A> decide(
            Scene scene, long nowMs, PendingReply<A> reply, Function<PlannedChange.Sink, A> request) {
        var plan = new Plan(scene, nowMs);
        A response = request.apply(plan);
        if (plan.open.isEmpty()) return Decision.of(plan.output.records, response);
        plan.response = () -> {
            Iterator<Problem> results = plan.results.iterator();
            return reply.give(request.apply((_, _, _) -> results.next()));
        };
        // If the log refuses the records, the request has failed and nothing may wait for it.
        return Decision.first(plan.output.records, () -> {
            waiting.addAll(plan.open);
            return Decision.none();
        });
    }

    /// As [#decide], for changes that nobody has asked for.
    List<MetadataRecord> begin(Scene scene, long nowMs, Consumer<PlannedChange.Sink> changes) {
        var plan = new Plan(scene, nowMs);
        changes.accept(plan);
        waiting.addAll(plan.open);
        return plan.output.records;
    }

    /// Notes what a leader has drained, and returns all that it is asked to drain.
    List<Planned> heartbeat(BrokerHeartbeatRequest request) {
        if (waiting.isEmpty()) return List.of();
        Set<Drained> drained = new HashSet<>(request.drained());
        var planned = new LinkedHashSet<Planned>();
        for (Waiting each : waiting) {
            if (each.asked.broker != request.brokerId()) continue;
            Planned it = each.asked.partition;
            planned.add(it);
            each.isDrained = drained.contains(new Drained(it.topicId(), it.partitionIndex(), it.leaderEpoch()));
            hasNews |= each.isDrained;
        }
        return List.copyOf(planned);
    }

    void applied(MetadataRecord record) {
        hasNews |= record instanceof PartitionChangeRecord || record instanceof RemoveTopicRecord;
    }

    long nextDeadlineMs() {
        if (waiting.isEmpty()) return Machine.NEVER;
        return hasNews || waiting.size() > WAITING_MAX ? 0 : waiting.iterator().next().plan.deadlineMs;
    }

    /// Makes the changes that need not wait any longer.
    Decision<MetadataRecord, Object> tick(Scene scene, long nowMs) {
        hasNews = false;
        var output = new Output(scene.image());
        var done = new ArrayList<Waiting>();
        var changed = new HashSet<String>();
        var timedOut = new TreeMap<Integer, List<String>>();
        for (Waiting each : waiting) {
            boolean isLate = nowMs >= each.plan.deadlineMs || waiting.size() - done.size() > WAITING_MAX;
            if (!isLate && !each.isDrained && lasts(each.asked, scene.image())) continue;
            // A second change of a partition must see the first, so it is left to the next tick.
            if (changed.contains(each.name())) continue;
            var records = new ArrayList<MetadataRecord>(1);
            each.plan.results.set(each.position, each.change.decide(scene, records));
            if (ended(scene.image(), records) instanceof Leadership it && !(each.isDrained && it.equals(each.asked))) {
                if (!isLate) {
                    output.ask(each, it);
                    continue;
                }
                timedOut.computeIfAbsent(it.broker, _ -> new ArrayList<>()).add(each.name());
            }
            if (output.records.addAll(records)) changed.add(each.name());
            done.add(each);
        }
        return Decision.first(output.records, () -> {
            timedOut.forEach(listener::timedOut);
            return Decision.<MetadataRecord, Object>none().withOthers(finish(done));
        });
    }

    private List<PendingReply.Given<?>> finish(List<Waiting> done) {
        var responses = new ArrayList<PendingReply.Given<?>>();
        for (Waiting each : done) {
            waiting.remove(each);
            each.plan.open.remove(each);
            if (each.plan.open.isEmpty() && each.plan.response != null) responses.add(each.plan.response.get());
        }
        return responses;
    }

    private static boolean lasts(Leadership leadership, ClusterImage image) {
        Planned it = leadership.partition;
        return image.partition(it.topicId(), it.partitionIndex()) instanceof PartitionImage now
                && now.leaderEpoch() == it.leaderEpoch();
    }

    /// Returns the leadership that these records would end; null if there is none, or its broker cannot hand over.
    private static Leadership ended(ClusterImage image, List<MetadataRecord> records) {
        for (MetadataRecord each : records) {
            if (!(each instanceof PartitionChangeRecord it) || it.leader() < 0) continue;
            PartitionImage was = image.partition(it.topicId(), it.partitionId());
            if (it.leader() != was.leader() && handsOver(image, was.leader())) {
                return new Leadership(was.leader(), new Planned(it.topicId(), it.partitionId(), was.leaderEpoch()));
            }
        }
        return null;
    }

    static boolean handsOver(ClusterImage image, int broker) {
        return image.broker(broker) instanceof BrokerImage it && it.has(Capability.HANDOVER);
    }
}
