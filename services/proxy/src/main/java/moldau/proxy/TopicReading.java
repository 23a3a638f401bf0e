package moldau.proxy;

import java.time.Duration;
import java.util.ArrayList;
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

/// Reads the committed records of a topic without a group, and keeps a cursor from which another request, on any node,
/// can go on. A cursor holds the next offset of each partition: `0:17,1:4`.
final class TopicReading implements AutoCloseable {
    /// The number of partitions is limited, because a cursor with all their offsets must fit into a request's headers.
    private static final int PARTITIONS_MAX = 256;
    private static final byte COMMITTED = 1;
    /// For so long, the pages that follow each other share one lookup of where the logs end.
    private static final long LOOKUP_TRUST_NANOS = Duration.ofSeconds(1).toNanos();

    /// How far one partition has been read.
    private static final class Progress {
        /// Where the present request began.
        long began;
        long next;

        Progress(long offset) {
            began = offset;
            next = offset;
        }
    }

    private final String topic;
    private final Uuid topicId;
    private final int partitionCount;
    private final List<TopicPartition> partitions;
    private final SortedMap<Integer, Progress> progress = new TreeMap<>();
    private final RecordReader reader;
    /// What [#progressOf] was last asked for, since records come in runs of one partition.
    private int lastPartition = -1;
    private Progress lastProgress;
    /// Null while it rests between two requests.
    private ProxyCall call;
    private Map<TopicPartition, ListedOffset> ends;
    private long heldBack;
    private long lookedUpNanos;
    /// Whether an earlier request has looked up `ends`.
    private boolean areEndsInherited;
    /// Whether the consumer has handed out a record that was not passed.
    private boolean isAhead;

    /// @param wanted numbers of partitions, separated by commas; null for all
    /// @param from `earliest`, `latest`, an offset or a cursor
    TopicReading(ProxyCall call, String wanted, String from) {
        this.call = call;
        topic = call.topic();
        var known = MetadataRoutes.readableTopic(call);
        topicId = known.topicId();
        partitionCount = known.partitions().size();
        partitions = partitions(partitionCount, wanted);
        lookUpEnds();
        begin(from);
        reader = new RecordReader(call.http().memory(), call.consumerSettings(Map.of("isolation.level",
                "read_committed", "auto.offset.reset", "earliest", "metadata.max.age.ms", "30000")));
        try {
            Consumer consumer = reader.consumer();
            consumer.assign(partitions);
            for (TopicPartition each : partitions) consumer.seek(each, next(each));
            if (wanted == null) consumer.assignAdded(topic, partitions.size());
        } catch (RuntimeException | Error e) {
            reader.close();
            throw e;
        }
    }

    private void lookUpEnds() {
        AdminOffsets offsets = call.caller().admin().offsets();
        // The high watermarks are read before the last stable offsets, so that new records do not seem held back by a
        // transaction.
        Map<TopicPartition, Long> written = offsets.at(partitions, AdminOffsets.LATEST);
        ends = offsets.at(partitions.stream().collect(Collectors.toMap(each -> each, _ -> AdminOffsets.LATEST)),
                COMMITTED);
        heldBack = partitions.stream().mapToLong(it -> Math.max(0, written.get(it) - ends.get(it).offset())).sum();
        areEndsInherited = false;
        lookedUpNanos = System.nanoTime();
    }

    private Map<TopicPartition, Long> lookUpStarts() {
        return call.caller().admin().offsets().at(partitions, AdminOffsets.EARLIEST);
    }

    /// Lets go of the request.
    ///
    /// @return whether another request can go on at the cursor
    boolean rest() {
        call = null;
        return !isAhead;
    }

    /// As [RecordReader#idleBytes].
    long restingBytes() {
        return reader.idleBytes();
    }

    /// Goes on for a request that has this reading's cursor.
    ///
    /// @return false if the topic has changed, so that the request needs a reading of its own
    boolean resume(ProxyCall later) {
        call = later;
        var known = MetadataRoutes.readableTopic(call);
        if (reader.hasFailed() || !known.topicId().equals(topicId) || known.partitions().size() != partitionCount) {
            return false;
        }
        for (Progress each : progress.values()) each.began = each.next;
        areEndsInherited = true;
        if (hasReachedEnds() || System.nanoTime() - lookedUpNanos >= LOOKUP_TRUST_NANOS) lookUpEnds();
        // Each page asks for the starts, because records that were fetched ahead may have been deleted since.
        Map<TopicPartition, Long> starts = lookUpStarts();
        return partitions.stream().allMatch(it -> next(it) >= starts.get(it) && next(it) <= ends.get(it).offset());
    }

    /// The offset at which a partition is read on.
    long next(TopicPartition partition) {
        return progress.get(partition.partition()).next;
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

    private void begin(String from) {
        ClusterAdmin admin = call.caller().admin();
        if (from.equals("latest")) {
            ends.forEach((partition, end) -> progress.put(partition.partition(), new Progress(end.offset())));
            return;
        }
        boolean isOffset = from.matches(Digits.LONG);
        Map<Integer, Long> cursor = isOffset || from.equals("earliest") ? Map.of() : parse(from);
        Map<TopicPartition, Long> firsts = lookUpStarts();
        for (TopicPartition each : partitions) {
            long offset = isOffset ? Long.parseLong(from) : cursor.getOrDefault(each.partition(), 0L);
            // Between the last stable offset and the end of the log are the records of open transactions.
            if (offset > ends.get(each).offset()
                    && offset > admin.offsets().at(List.of(each), AdminOffsets.LATEST).get(each)) {
                throw beyondTheEnd(each, offset);
            }
            progress.put(each.partition(), new Progress(Math.max(offset, firsts.get(each))));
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

    /// Hands out the records that are here, or waits for some. The taker calls [#pass] for each that it has dealt with.
    /// After one that it has not, it gets no more.
    ///
    /// @return false if none came in time
    boolean poll(Duration timeout, java.util.function.Consumer<Read> taker) {
        int count = call.http().withPresentToken(() -> reader.poll(timeout, read -> {
            if (isAhead) return;
            isAhead = true;
            checkNotRewound(read.record().partition(), read.record().offset());
            taker.accept(read);
        }));
        if (count > 0) return true;
        // The consumer also moves over transaction markers and aborted records.
        reader.consumer().positions().forEach((partition, at) -> {
            checkNotRewound(partition.partition(), at.offset());
            progressOf(partition.partition()).next = at.offset();
        });
        return false;
    }

    /// As [RecordReader#endPoll].
    void endPoll() {
        reader.endPoll();
    }

    /// A partition that was added meanwhile is read from its beginning.
    private Progress progressOf(int partition) {
        if (partition != lastPartition) {
            lastPartition = partition;
            lastProgress = progress.computeIfAbsent(partition, _ -> new Progress(0));
        }
        return lastProgress;
    }

    /// Fails if the consumer was reset to before its starting offset, as happens when an isolated leader reports a
    /// newer offset as out of range. The reset is accepted only if the topic was deleted and created again.
    private void checkNotRewound(int partition, long offset) {
        long first = progressOf(partition).began;
        if (offset >= first) return;
        if (MetadataRoutes.topic(call).topicId().equals(topicId)) {
            throw notServed(new TopicPartition(topic, partition), first);
        }
        for (Progress each : progress.values()) each.began = 0;
    }

    /// Charges the memory for converting the most recently polled record.
    void need(long bytes) {
        reader.need(bytes);
    }

    void pass(Received record) {
        progressOf(record.partition()).next = record.offset() + 1;
        isAhead = false;
    }

    /// Whether everything was read that the topic held when the request began.
    boolean isAtEnd() {
        if (areEndsInherited && hasReachedEnds()) lookUpEnds();
        return hasReachedEnds();
    }

    private boolean hasReachedEnds() {
        for (TopicPartition each : partitions) if (next(each) < ends.get(each).offset()) return false;
        return true;
    }

    /// How many offsets an open transaction kept from readers when the ends were looked up.
    long heldBack() {
        return heldBack;
    }

    String cursor() {
        var cursor = new StringBuilder();
        progress.forEach((partition, at) ->
                cursor.append(cursor.isEmpty() ? "" : ",").append(partition).append(':').append(at.next));
        return cursor.toString();
    }

    @Override
    public void close() {
        reader.close();
    }
}
