package moldau.proxy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.base.Digits;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ListedOffset;
import moldau.http.RecordReader;
import moldau.http.RecordReader.Read;
import moldau.wire.Uuid;
import moldau.wire.acl.AclOperation;

/// Reads the committed records of a topic without a group, and keeps a cursor from which another request, on any node,
/// can go on. A cursor holds the next offset of each partition: `0:17,1:4`.
final class TopicReading implements AutoCloseable {
    /// The number of partitions is limited, because a cursor with all their offsets must fit into a request's headers.
    private static final int PARTITIONS_MAX = 256;
    private static final byte COMMITTED = 1;

    private final ProxyCall call;
    private final String topic;
    private final Uuid topicId;
    private final SortedMap<Integer, Long> next = new TreeMap<>();
    private final Map<Integer, Long> began;
    private final Map<TopicPartition, ListedOffset> ends;
    private final long heldBack;
    private final RecordReader reader;

    /// @param wanted numbers of partitions, separated by commas; null for all
    /// @param from `earliest`, `latest`, an offset or a cursor
    TopicReading(ProxyCall call, String wanted, String from) {
        this.call = call;
        topic = call.topic();
        ClusterAdmin admin = call.caller().admin();
        var known = MetadataRoutes.topic(call);
        topicId = known.topicId();
        List<TopicPartition> partitions = partitions(known.partitions().size(), wanted);
        // Brokers enforce the ACL anyway. Checking it first lets an event stream fail with status 403 before it has
        // begun.
        int operations = admin.topics().describe(List.of(topic)).getFirst().topicAuthorizedOperations();
        if (operations >= 0 && (operations & 1 << AclOperation.READ.code()) == 0) {
            throw new ProxyError(ProxyError.FORBIDDEN, "you need the Read permission on the topic " + topic);
        }
        // The high watermarks are read before the last stable offsets, so that new records do not seem held back by a
        // transaction.
        Map<TopicPartition, Long> written = admin.offsets().at(partitions, AdminOffsets.LATEST);
        ends = admin.offsets().at(partitions.stream().collect(Collectors.toMap(each -> each, _ -> AdminOffsets.LATEST)),
                COMMITTED);
        heldBack = partitions.stream().mapToLong(it -> Math.max(0, written.get(it) - ends.get(it).offset())).sum();
        begin(partitions, from);
        began = new HashMap<>(next);
        reader = new RecordReader(call.http().memory(), call.consumerSettings(Map.of("isolation.level",
                "read_committed", "auto.offset.reset", "earliest", "metadata.max.age.ms", "30000")));
        try {
            Consumer consumer = reader.consumer();
            consumer.assign(partitions);
            for (TopicPartition each : partitions) consumer.seek(each, next.get(each.partition()));
            if (wanted == null) consumer.assignAdded(topic, partitions.size());
        } catch (RuntimeException | Error e) {
            reader.close();
            throw e;
        }
    }

    private List<TopicPartition> partitions(int count, String wanted) {
        var partitions = new ArrayList<TopicPartition>();
        if (wanted == null) {
            for (int i = 0; i < count; i++) partitions.add(new TopicPartition(call.topic(), i));
        } else {
            for (String each : wanted.split(",", -1)) {
                if (!each.matches("\\d{1,9}")) throw new IllegalArgumentException("'" + each + "' is not a partition");
                var partition = new TopicPartition(call.topic(), Integer.parseInt(each));
                if (partition.partition() >= count) throw MetadataRoutes.noPartition(call, partition.partition());
                if (!partitions.contains(partition)) partitions.add(partition);
            }
        }
        if (partitions.size() <= PARTITIONS_MAX) return partitions;
        throw new IllegalArgumentException("one request reads at most " + PARTITIONS_MAX + " partitions; name some"
                + " with partition=0,1,2");
    }

    private void begin(List<TopicPartition> partitions, String from) {
        ClusterAdmin admin = call.caller().admin();
        if (from.equals("latest")) {
            for (TopicPartition each : partitions) next.put(each.partition(), ends.get(each).offset());
            return;
        }
        boolean isOffset = from.matches(Digits.LONG);
        Map<Integer, Long> cursor = isOffset || from.equals("earliest") ? Map.of() : parse(from);
        Map<TopicPartition, Long> firsts = admin.offsets().at(partitions, AdminOffsets.EARLIEST);
        for (TopicPartition each : partitions) {
            long offset = isOffset ? Long.parseLong(from) : cursor.getOrDefault(each.partition(), 0L);
            // Between the last stable offset and the end of the log are the records of open transactions.
            if (offset > ends.get(each).offset()
                    && offset > admin.offsets().at(List.of(each), AdminOffsets.LATEST).get(each)) {
                throw beyondTheEnd(each, offset);
            }
            next.put(each.partition(), Math.max(offset, firsts.get(each)));
        }
    }

    /// Returns the error for an offset beyond the leader's log. Status 416 makes a client discard its cursor, so it is
    /// used only if no in-sync replica has reached the offset. If the ISR is not a majority, it may be isolated and
    /// stale, so all replicas are checked.
    private ProxyError beyondTheEnd(TopicPartition partition, long offset) {
        var known = MetadataRoutes.partition(call, partition.partition());
        boolean isMajority = 2 * known.isrNodes().size() > known.replicaNodes().size();
        List<Integer> asked = isMajority ? known.isrNodes() : known.replicaNodes();
        if (offset > ReplicaEnds.highest(call.caller().admin(), partition, asked)) {
            return new ProxyError(416, "offset " + offset + " is beyond the end of " + partition);
        }
        return notServed(partition, offset);
    }

    private static ProxyError notServed(TopicPartition partition, long offset) {
        return new ProxyError(ProxyError.UNAVAILABLE, "the leader of " + partition + " does not serve offset " + offset
                + " yet; try again");
    }

    private static Map<Integer, Long> parse(String cursor) {
        var offsets = new TreeMap<Integer, Long>();
        for (String each : cursor.split(",", -1)) {
            if (!each.matches("\\d{1,9}:" + Digits.LONG)) {
                throw new IllegalArgumentException("offset must be earliest, latest, a number, or pairs of partition"
                        + " and offset such as 0:17,1:4");
            }
            String[] pair = each.split(":");
            offsets.put(Integer.parseInt(pair[0]), Long.parseLong(pair[1]));
        }
        return offsets;
    }

    /// Returns the next record, or null if none comes in time. Call [#pass] when the record is dealt with.
    Read poll(Duration timeout) {
        Read read = reader.next(timeout);
        if (read != null) {
            checkNotRewound(new TopicPartition(topic, read.record().partition()), read.record().offset());
            return read;
        }
        // The consumer also moves over transaction markers and aborted records.
        reader.consumer().positions().forEach((partition, at) -> {
            checkNotRewound(partition, at.offset());
            next.put(partition.partition(), at.offset());
        });
        return null;
    }

    /// Fails if the consumer was reset to before its starting offset, as happens when an isolated leader reports a
    /// newer offset as out of range. The reset is accepted only if the topic was deleted and created again.
    private void checkNotRewound(TopicPartition partition, long offset) {
        long first = began.getOrDefault(partition.partition(), 0L);
        if (offset >= first) return;
        if (MetadataRoutes.topic(call).topicId().equals(topicId)) throw notServed(partition, first);
        began.clear();
    }

    /// Charges the memory for converting the most recently polled record.
    void need(long bytes) {
        reader.need(bytes);
    }

    void pass(Received record) {
        next.put(record.partition(), record.offset() + 1);
    }

    /// Whether everything was read that the topic held when the request began.
    boolean isAtEnd() {
        for (var each : ends.entrySet()) {
            if (next.get(each.getKey().partition()) < each.getValue().offset()) return false;
        }
        return true;
    }

    /// How many offsets an open transaction kept from readers when the request began.
    long heldBack() {
        return heldBack;
    }

    String cursor() {
        return next.entrySet().stream().map(each -> each.getKey() + ":" + each.getValue())
                .collect(Collectors.joining(","));
    }

    @Override
    public void close() {
        reader.close();
    }
}
