package moldau.streams.engine.group;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.base.fault.Malformed;
import moldau.client.TopicPartition;
import moldau.streams.processor.TaskId;
import moldau.streams.state.HostInfo;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;

/// What the leader tells a thread beside the partitions that it is to read.
///
/// @param latestVersion that all members understand
/// @param active the task of each partition, in the order of the partitions: tasks may come again
/// @param standby tasks whose state is to be kept up, with their input partitions
/// @param activeByHost the input partitions of running tasks by instance, for queries
/// @param standbyByHost the same of standby tasks
/// @param error [#NONE] or what ends the thread or the instance
/// @param nextRebalanceMs [#NEVER], [#AT_ONCE], or the time since 1970 at which to rebalance
public record ThreadAssignment(int version, int latestVersion, List<TaskId> active,
        Map<TaskId, Set<TopicPartition>> standby, Map<HostInfo, Set<TopicPartition>> activeByHost,
        Map<HostInfo, Set<TopicPartition>> standbyByHost, int error, long nextRebalanceMs, Directions directions) {
    public static final int NONE = 0;
    /// A source topic is not there.
    public static final int MISSING_TOPIC = 1;
    public static final int FAILED = 3;
    /// All instances are to end.
    public static final int SHUT_DOWN = 4;

    public static final long AT_ONCE = 0;
    public static final long NEVER = Long.MAX_VALUE;

    /// Says that directions follow; Kafka Streams writes nothing there.
    private static final int DIRECTIONS = 0x4D4F4C31;

    /// As Kafka Streams makes it.
    public ThreadAssignment(int version, int latestVersion, List<TaskId> active,
            Map<TaskId, Set<TopicPartition>> standby, Map<HostInfo, Set<TopicPartition>> activeByHost,
            Map<HostInfo, Set<TopicPartition>> standbyByHost, int error, long nextRebalanceMs) {
        this(version, latestVersion, active, standby, activeByHost, standbyByHost, error, nextRebalanceMs,
                Directions.NONE);
    }

    /// For a thread that gets nothing, for this reason.
    public static ThreadAssignment nothing(int version, int error) {
        return new ThreadAssignment(version, ThreadSubscription.VERSION, List.of(), Map.of(), Map.of(), Map.of(),
                error, NEVER);
    }

    public byte[] bytes() {
        WireWriter out = new WireWriter().begin();
        out.int32(version);
        out.int32(latestVersion);
        out.count(active.size(), false);
        for (TaskId each : active) write(out, each);
        out.count(standby.size(), false);
        standby.forEach((task, partitions) -> {
            write(out, task);
            out.count(partitions.size(), false);
            for (TopicPartition each : partitions) {
                out.string(each.topic(), false);
                out.int32(each.partition());
            }
        });
        Map<String, Integer> topics = dictionary();
        out.count(topics.size(), false);
        topics.forEach((topic, index) -> {
            out.int32(index);
            out.string(topic, false);
        });
        write(out, activeByHost, topics);
        write(out, standbyByHost, topics);
        out.int32(error);
        out.int64(nextRebalanceMs);
        if (!directions.equals(Directions.NONE)) {
            out.int32(DIRECTIONS);
            out.int32(directions.leave().ordinal());
            out.count(directions.coming().size(), false);
            for (TaskId each : directions.coming()) write(out, each);
        }
        return out.toBytes();
    }

    private Map<String, Integer> dictionary() {
        Set<String> topics = new TreeSet<>();
        for (Set<TopicPartition> each : activeByHost.values()) each.forEach(at -> topics.add(at.topic()));
        for (Set<TopicPartition> each : standbyByHost.values()) each.forEach(at -> topics.add(at.topic()));
        Map<String, Integer> indexes = new LinkedHashMap<>();
        for (String each : topics) indexes.put(each, indexes.size());
        return indexes;
    }

    private static void write(WireWriter out, TaskId task) {
        out.int32(task.subtopology());
        out.int32(task.partition());
        // The name of the topology, in UTF-16 behind its length; ours have none.
        String name = task.topologyName() == null ? "" : task.topologyName();
        out.int32(name.length());
        for (int i = 0; i < name.length(); i++) out.int16(name.charAt(i));
    }

    private static void write(WireWriter out, Map<HostInfo, Set<TopicPartition>> byHost,
            Map<String, Integer> topics) {
        out.count(byHost.size(), false);
        byHost.forEach((host, partitions) -> {
            out.string(host.host(), false);
            out.int32(host.port());
            out.count(partitions.size(), false);
            for (TopicPartition each : partitions) {
                out.int32(topics.get(each.topic()));
                out.int32(each.partition());
            }
        });
    }

    /// @throws Malformed if it is none that this library understands
    public static ThreadAssignment read(byte[] bytes) {
        if (bytes == null) {
            throw new Malformed("an assignment without data: the group's leader is not a Streams thread");
        }
        WireReader in = new WireReader(ByteBuffer.wrap(bytes));
        int version = in.int32();
        int latestVersion = in.int32();
        if (version != ThreadSubscription.VERSION) {
            throw new Malformed("the leader uses version " + version
                    + " of the assignment protocol, but this library supports " + ThreadSubscription.VERSION);
        }
        List<TaskId> active = new ArrayList<>();
        for (int left = in.count(false, 12); left > 0; left--) active.add(task(in));
        Map<TaskId, Set<TopicPartition>> standby = new LinkedHashMap<>();
        for (int left = in.count(false, 16); left > 0; left--) {
            TaskId task = task(in);
            Set<TopicPartition> partitions = new TreeSet<>();
            for (int more = in.count(false, 6); more > 0; more--) {
                partitions.add(new TopicPartition(in.string(false), in.int32()));
            }
            standby.put(task, partitions);
        }
        Map<Integer, String> topics = new LinkedHashMap<>();
        for (int left = in.count(false, 6); left > 0; left--) topics.put(in.int32(), in.string(false));
        Map<HostInfo, Set<TopicPartition>> activeByHost = byHost(in, topics);
        Map<HostInfo, Set<TopicPartition>> standbyByHost = byHost(in, topics);
        return new ThreadAssignment(version, latestVersion, active, standby, activeByHost, standbyByHost,
                in.int32(), in.int64(), directions(in));
    }

    private static Directions directions(WireReader in) {
        if (in.remaining() < Integer.BYTES || in.int32() != DIRECTIONS) return Directions.NONE;
        int leave = in.int32();
        Set<TaskId> coming = new TreeSet<>();
        for (int left = in.count(false, 12); left > 0; left--) coming.add(task(in));
        Directions.Leave[] known = Directions.Leave.values();
        return new Directions(leave >= 0 && leave < known.length ? known[leave] : Directions.Leave.UNHEARD, coming);
    }

    private static TaskId task(WireReader in) {
        int subTopology = in.int32();
        int partition = in.int32();
        StringBuilder name = new StringBuilder();
        for (int left = in.count(false, Character.BYTES); left > 0; left--) name.append((char) in.uint16());
        return new TaskId(subTopology, partition, name.toString());
    }

    private static Map<HostInfo, Set<TopicPartition>> byHost(
            WireReader in, Map<Integer, String> topics) {
        Map<HostInfo, Set<TopicPartition>> found = new LinkedHashMap<>();
        for (int left = in.count(false, 10); left > 0; left--) {
            HostInfo host = new HostInfo(in.string(false), in.int32());
            Set<TopicPartition> partitions = new TreeSet<>();
            for (int more = in.count(false, 8); more > 0; more--) {
                String topic = topics.get(in.int32());
                if (topic == null) throw new Malformed("a topic that is not in the dictionary");
                partitions.add(new TopicPartition(topic, in.int32()));
            }
            found.put(host, partitions);
        }
        return found;
    }
}
