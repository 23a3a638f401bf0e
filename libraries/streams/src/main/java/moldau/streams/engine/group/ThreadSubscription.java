package moldau.streams.engine.group;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import moldau.base.fault.Malformed;
import moldau.streams.processor.TaskId;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;

/// What a thread tells the leader of its group with each subscription.
///
/// @param version of this text; where it is not [#VERSION], only the versions are known
/// @param latestVersion that the thread understands
/// @param processId the instance it belongs to
/// @param endpoint `application.server`; empty for none
/// @param offsetSums of tasks whose state is here: how far all their changelogs have been applied, or
///     [#RUNNING]
/// @param unique another number at each join, so that the broker sees a change
/// @param error [ThreadAssignment#NONE], or [Orders#SHUT_DOWN] to ask all instances to end
/// @param tags `client.tag.*`
public record ThreadSubscription(int version, int latestVersion, UUID processId, String endpoint,
        Map<TaskId, Long> offsetSums, byte unique, int error, Map<String, String> tags) {
    public static final int VERSION = 11;
    /// Instead of an offset sum: the thread works on the task.
    public static final long RUNNING = -2;

    private static final UUID NOBODY = new UUID(0, 0);

    public ThreadSubscription(UUID processId, String endpoint, Map<TaskId, Long> offsetSums, byte unique,
            int error, Map<String, String> tags) {
        this(VERSION, VERSION, processId, endpoint, offsetSums, unique, error, tags);
    }

    public byte[] bytes() {
        WireWriter out = new WireWriter().begin();
        out.int32(version);
        out.int32(latestVersion);
        out.uuid(processId.getMostSignificantBits(), processId.getLeastSignificantBits());
        out.bytes(endpoint.getBytes(StandardCharsets.UTF_8), false);
        out.count(offsetSums.size(), false);
        offsetSums.forEach((task, sum) -> {
            out.int32(task.subtopology());
            out.int32(task.partition());
            out.int64(sum);
            out.string(task.topologyName(), false);
        });
        out.int8(unique);
        out.int32(error);
        out.count(tags.size(), false);
        tags.forEach((key, value) -> {
            out.bytes(key.getBytes(StandardCharsets.UTF_8), false);
            out.bytes(value.getBytes(StandardCharsets.UTF_8), false);
        });
        return out.toBytes();
    }

    /// @throws Malformed if it is none, or one of a thread older than this library can lead
    public static ThreadSubscription read(byte[] bytes) {
        if (bytes == null) throw new Malformed("a member without subscription data: it is not a Streams thread");
        WireReader in = new WireReader(ByteBuffer.wrap(bytes));
        int version = in.int32();
        int latestVersion = in.int32();
        if (version > VERSION) {
            return new ThreadSubscription(version, latestVersion, NOBODY, "", Map.of(), (byte) 0, 0, Map.of());
        }
        if (version < VERSION) {
            throw new Malformed("a thread uses version " + version + " of the assignment protocol, and this library "
                    + VERSION + ": upgrade Kafka Streams to 3.2 or later first, and remove upgrade.from from its"
                    + " settings");
        }
        UUID processId = new UUID(in.int64(), in.int64());
        String endpoint = text(in);
        Map<TaskId, Long> offsetSums = new LinkedHashMap<>();
        for (int left = in.count(false, 18); left > 0; left--) {
            int subTopology = in.int32();
            int partition = in.int32();
            long sum = in.int64();
            offsetSums.put(new TaskId(subTopology, partition, in.stringOrNull(false)), sum);
        }
        byte unique = in.int8();
        int error = in.int32();
        Map<String, String> tags = new TreeMap<>();
        for (int left = in.count(false, 8); left > 0; left--) tags.put(text(in), text(in));
        return new ThreadSubscription(version, latestVersion, processId, endpoint, offsetSums, unique, error, tags);
    }

    private static String text(WireReader in) {
        return new String(in.bytes(false), StandardCharsets.UTF_8);
    }
}
