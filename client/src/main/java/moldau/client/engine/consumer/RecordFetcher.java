package moldau.client.engine.consumer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import moldau.base.Endpoint;
import moldau.base.settings.Settings;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.Shape;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.consumer.NoOffsetForPartitionException;
import moldau.client.consumer.OffsetOutOfRangeException;
import moldau.client.net.Leaders;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.batch.Records;
import moldau.wire.conversation.FetchSession;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.message.Response;

/// Keeps records of the assigned partitions coming. One thread, the consumer's: what is heard on
/// the loop is put into the inbox and done there.
public final class RecordFetcher {
    private static final short WITHOUT_IDS_MAX = 12;
    private static final byte COMMITTED = 1;
    /// Of what is damaged: so often at once, and so often in all, before it is said. The broker may mend
    /// it, and has to be asked again to notice.
    private static final int DAMAGED_AT_ONCE = 3;
    private static final int DAMAGED_TIMES_MAX = 12;

    private final Links links;
    private final Leaders leaders;
    private final LinkedBlockingQueue<Runnable> inbox;
    private final Settings settings;
    private final Shape<?> shape;
    private final byte isolation;
    private final long backoffMs;
    private final String reset;
    private final TreeMap<TopicPartition, ReadPosition> readings = new TreeMap<>();
    private final Map<Integer, FetchSession<WantedOffset>> sessions = new HashMap<>();
    private final Set<Integer> underWay = new HashSet<>();
    private final Records records = new Records();
    /// Why partitions cannot be read now. Any thread may look.
    private final ConcurrentSkipListMap<TopicPartition, String> troubles = new ConcurrentSkipListMap<>();
    private TopicPartition lastRead = new TopicPartition("", 0);
    private boolean pictureAsked;
    private long pictureNotBeforeMs;

    public RecordFetcher(Links links, Leaders leaders, LinkedBlockingQueue<Runnable> inbox, Settings settings,
            Shape<?> shape) {
        this.shape = shape;
        this.links = links;
        this.leaders = leaders;
        this.inbox = inbox;
        this.settings = settings;
        this.isolation = settings.get(ConsumerSettings.ISOLATION_LEVEL).equals("read_committed")
                ? COMMITTED : 0;
        this.backoffMs = settings.get(ConnectionSettings.RETRY_BACKOFF_MS);
        this.reset = settings.get(ConsumerSettings.AUTO_OFFSET_RESET);
    }

    public byte isolation() {
        return isolation;
    }

    /// Reads these and no others; those that were read go on where they are.
    ///
    /// @return the new ones, without a position
    public List<ReadPosition> assign(Collection<TopicPartition> partitions) {
        readings.keySet().retainAll(new HashSet<>(partitions));
        troubles.keySet().retainAll(readings.keySet());
        var added = new ArrayList<ReadPosition>();
        for (TopicPartition each : partitions) {
            if (readings.containsKey(each)) continue;
            ReadPosition reading = new ReadPosition(each);
            readings.put(each, reading);
            added.add(reading);
        }
        return added;
    }

    /// Why the first partition that cannot be read cannot; empty if all can.
    public String waitingFor() {
        var first = troubles.firstEntry();
        return first == null ? "" : first.getKey() + ": " + first.getValue();
    }

    public Collection<ReadPosition> readings() {
        return readings.values();
    }

    public ReadPosition reading(TopicPartition partition) {
        ReadPosition reading = readings.get(partition);
        if (reading == null) throw new IllegalStateException(partition + " is not assigned");
        return reading;
    }

    /// Begins where `auto.offset.reset` says.
    ///
    /// @param why there is no other place to begin
    void beginByPolicy(ReadPosition reading, String why) {
        switch (reset) {
            case "earliest" -> reading.begin(Admin.EARLIEST);
            case "latest" -> reading.begin(Admin.LATEST);
            case "none" -> throw noPosition(reading, why);
            default -> {
                String length = reset.substring(reset.indexOf(':') + 1);
                reading.begin(links.wallMs() - Duration.parse(length).toMillis());
            }
        }
    }

    /// The cause is what programs written for Kafka expect.
    private static Refused noPosition(ReadPosition reading, String why) {
        var refused = new Refused(Errors.OFFSET_OUT_OF_RANGE, reading.partition.toString(),
                why + ", and auto.offset.reset is none");
        refused.initCause(reading.hasPosition()
                ? new OffsetOutOfRangeException(Map.of(reading.partition, reading.position()))
                : new NoOffsetForPartitionException(reading.partition));
        return refused;
    }

    /// Hands out records that are here, partition by partition in turn.
    ///
    /// @param taker is given each with its partition
    /// @return how many
    public int take(int countMax, BiConsumer<TopicPartition, Object> taker) {
        int taken = 0;
        for (ReadPosition each : inTurn()) {
            if (each.paused) continue;
            while (taken < countMax && each.hasChunk()) {
                try {
                    Object next = each.next(records);
                    if (next == null) continue;
                    taker.accept(each.partition, next);
                    taken++;
                } catch (FetchedBatches.Shapeless shapeless) {
                    // What was taken is not to be lost with it.
                    if (taken == 0) throw shapeless.why;
                    return taken;
                } catch (Refused why) {
                    if (why.code() != Errors.CORRUPT_MESSAGE) throw why;
                    if (damaged(each)) continue;
                    if (taken == 0) throw why;
                    return taken;
                }
            }
            if (taken == countMax) {
                lastRead = each.partition;
                return taken;
            }
        }
        return taken;
    }

    /// From the one after that which was read last.
    private List<ReadPosition> inTurn() {
        if (readings.size() == 1) return List.of(readings.firstEntry().getValue());
        var order = new ArrayList<ReadPosition>(readings.tailMap(lastRead, false).values());
        order.addAll(readings.headMap(lastRead, true).values());
        return order;
    }

    /// What came next of a partition is damaged: nothing of it is passed over.
    ///
    /// @return whether to go on trying
    private boolean damaged(ReadPosition reading) {
        reading.discard();
        if (++reading.damagedTimes > DAMAGED_TIMES_MAX) {
            reading.damagedTimes = DAMAGED_AT_ONCE;
            reading.notBeforeMs = links.nowMs() + backoffMs;
            return false;
        }
        if (reading.damagedTimes > DAMAGED_AT_ONCE) reading.notBeforeMs = links.nowMs() + backoffMs;
        return true;
    }

    /// Asks for what is missing: positions, leaders, records.
    public void ask() {
        long nowMs = links.nowMs();
        var fetches = new LinkedHashMap<Integer, List<WantedOffset>>();
        var lookUps = new LinkedHashMap<Integer, List<ReadPosition>>();
        var unknown = new ArrayList<String>();
        for (ReadPosition each : readings.values()) {
            if (nowMs < each.notBeforeMs) continue;
            if (each.isNowhere()) beginByPolicy(each, "no offset to begin at");
            boolean lookUp = !each.hasPosition() && each.beginAt != null && !each.asking;
            if (!lookUp && !each.wantsMore(nowMs)) continue;
            Leaders.Topic topic = topic(each);
            int leader = topic == null ? Leaders.NOBODY : topic.leader(each.partition.partition());
            if (leader == Leaders.NOBODY || leaders.endpoint(leader) == null) {
                if (!unknown.contains(each.partition.topic())) unknown.add(each.partition.topic());
            } else if (lookUp) {
                lookUps.computeIfAbsent(leader, _ -> new ArrayList<>()).add(each);
            } else {
                int from = isNearKnown(each, nowMs) ? each.near : leader;
                if (underWay.contains(from)) continue;
                fetches.computeIfAbsent(from, _ -> new ArrayList<>()).add(
                        each.wanted(topic.id(), topic.epochs()[each.partition.partition()]));
            }
        }
        if (!unknown.isEmpty()) askPicture(unknown);
        lookUps.forEach(this::lookUp);
        fetches.forEach(this::fetch);
    }

    /// Whether a partition is to be read from another replica than its leader, which is asked again in
    /// time whether that is still the nearest.
    private boolean isNearKnown(ReadPosition reading, long nowMs) {
        if (reading.near == ReadPosition.NOBODY) return false;
        if (nowMs >= reading.nearUntilMs || leaders.endpoint(reading.near) == null) reading.near = ReadPosition.NOBODY;
        return reading.near != ReadPosition.NOBODY;
    }

    /// @return null if nothing is known of it
    private Leaders.Topic topic(ReadPosition reading) {
        String name = reading.partition.topic();
        if (reading.isEpochNews && leaders.topic(name) != null) {
            leaders.seen(reading.partition, reading.leaderEpoch);
            reading.isEpochNews = false;
        }
        return leaders.topic(name);
    }

    private void askPicture(List<String> topics) {
        if (pictureAsked || links.nowMs() < pictureNotBeforeMs) return;
        pictureAsked = true;
        leaders.refresh(topics).whenComplete((_, failure) -> inbox.add(() -> {
            pictureAsked = false;
            pictureNotBeforeMs = links.nowMs() + backoffMs;
            for (String each : topics) {
                Leaders.Topic topic = leaders.topic(each);
                if (failure == null && topic != null) refuseForGood(topic);
            }
        }));
    }

    private static void refuseForGood(Leaders.Topic topic) {
        if (topic.error() != Errors.NONE && !Errors.retriable(topic.error())) {
            throw new Refused(topic.error(), "topic " + topic.name(), null);
        }
    }

    private void fetch(int broker, List<WantedOffset> wanted) {
        FetchSession<WantedOffset> session = sessions.computeIfAbsent(broker, _ -> new FetchSession<>());
        boolean haveIds = true;
        for (var each : wanted) haveIds &= !each.topicId().isZero();
        underWay.add(broker);
        var request = FetchRequest.DEFAULT
                .withMaxWaitMs(settings.get(ConsumerSettings.FETCH_MAX_WAIT_MS))
                .withMinBytes(settings.get(ConsumerSettings.FETCH_MIN_BYTES))
                .withMaxBytes(settings.get(ConsumerSettings.FETCH_MAX_BYTES))
                .withIsolationLevel(isolation)
                .withRackId(settings.get(ConsumerSettings.CLIENT_RACK));
        request = session.request(request, wanted, settings.get(ConsumerSettings.MAX_PARTITION_FETCH_BYTES));
        links.ask(leaders.endpoint(broker), request, haveIds ? Short.MAX_VALUE : WITHOUT_IDS_MAX)
                .whenComplete((answer, failure) -> inbox.add(() ->
                        fetched(broker, wanted, (FetchResponse) answer, failure)));
    }

    private void fetched(
            int broker, List<WantedOffset> wanted, FetchResponse answer, Throwable failure) {
        underWay.remove(broker);
        FetchSession<WantedOffset> session = sessions.get(broker);
        if (failure != null) {
            session.reset();
            if (!(failure instanceof Unreachable)) throw unexpected(failure);
            holdBack(wanted, failure.getMessage());
            return;
        }
        if (answer.errorCode() != Errors.NONE) {
            session.refused(answer.errorCode());
            boolean ofSession = answer.errorCode() == Errors.FETCH_SESSION_ID_NOT_FOUND
                    || answer.errorCode() == Errors.INVALID_FETCH_SESSION_EPOCH
                    || answer.errorCode() == Errors.FETCH_SESSION_TOPIC_ID_ERROR;
            if (ofSession) return;
            if (!Errors.retriable(answer.errorCode())) throw new Refused(answer.errorCode(), "fetch", null);
            holdBack(wanted, Errors.message(answer.errorCode()));
            return;
        }
        session.answered(answer);
        for (var topic : answer.responses()) {
            for (var row : topic.partitions()) {
                WantedOffset of = session.member(topic, row.partitionIndex());
                if (of != null) arrived(of, row);
            }
        }
    }

    private static RuntimeException unexpected(Throwable failure) {
        return failure instanceof RuntimeException e ? e : new IllegalStateException(failure);
    }

    private void holdBack(List<WantedOffset> wanted, String why) {
        var topics = new ArrayList<String>();
        for (var each : wanted) {
            ReadPosition reading = readings.get(each.of);
            if (reading != null) holdBack(reading, why);
            if (!topics.contains(each.topic())) topics.add(each.topic());
        }
        askPicture(topics);
    }

    /// What failed is tried again later, and with the leader.
    private void holdBack(ReadPosition reading, String why) {
        troubles.put(reading.partition, why);
        reading.near = ReadPosition.NOBODY;
        reading.notBeforeMs = links.nowMs() + links.patience().retry().ms(++reading.failures, links.random());
    }

    private void recovered(ReadPosition reading) {
        reading.failures = 0;
        troubles.remove(reading.partition);
    }

    private void arrived(WantedOffset wanted, FetchResponse.Partition row) {
        ReadPosition reading = readings.get(wanted.of);
        // Moved meanwhile: what came belongs elsewhere.
        if (reading == null || reading.fetchOffset() != wanted.offset()) return;
        short error = row.errorCode();
        if (error == Errors.NONE) {
            recovered(reading);
            if (row.preferredReadReplica() != ReadPosition.NOBODY) {
                reading.near = row.preferredReadReplica();
                reading.nearUntilMs = links.nowMs() + settings.get(ConnectionSettings.METADATA_MAX_AGE_MS);
            }
            reading.endOffset = isolation == COMMITTED ? row.lastStableOffset() : row.highWatermark();
            if (row.records() == null || !row.records().hasRemaining()) return;
            reading.add(new FetchedBatches<>(wanted.of, row.records(), wanted.offset(),
                    isolation == COMMITTED ? row.abortedTransactions() : null,
                    settings.get(ConsumerSettings.CHECK_CRCS), shape));
        } else if (error == Errors.OFFSET_OUT_OF_RANGE) {
            if (reading.hasChunk()) return;
            // Another replica may lack what its leader has.
            if (reading.near != ReadPosition.NOBODY) {
                holdBack(reading, Errors.message(error));
                return;
            }
            beginByPolicy(reading, "offset " + wanted.offset() + " is not there");
        } else if (error == Errors.CORRUPT_MESSAGE) {
            if (!damaged(reading)) {
                throw new Refused(error, wanted.of.toString(),
                        "what is at offset " + wanted.offset() + " is damaged");
            }
        } else if (Errors.retriable(error) || error == Errors.FENCED_LEADER_EPOCH) {
            holdBack(List.of(wanted), Errors.message(error));
        } else {
            throw new Refused(error, wanted.of.toString(), null);
        }
    }

    private void lookUp(int broker, List<ReadPosition> missing) {
        var rows = new ArrayList<ListOffsetsRequest.Topic>();
        var wanted = new HashMap<TopicPartition, Long>();
        for (ReadPosition each : missing) {
            each.asking = true;
            wanted.put(each.partition, each.beginAt);
            rows.add(new ListOffsetsRequest.Topic(each.partition.topic(), List.of(
                    new ListOffsetsRequest.Partition(each.partition.partition(), -1, each.beginAt))));
        }
        Endpoint at = leaders.endpoint(broker);
        var request = ListOffsetsRequest.DEFAULT.withReplicaId(-1).withIsolationLevel(isolation)
                .withTopics(rows).withTimeoutMs((int) links.timeoutMs());
        links.ask(at, request).whenComplete((answer, failure) ->
                inbox.add(() -> lookedUp(missing, wanted, answer, failure)));
    }

    private void lookedUp(List<ReadPosition> missing, Map<TopicPartition, Long> wanted, Response answer,
            Throwable failure) {
        var found = new HashMap<TopicPartition, ListOffsetsResponse.Partition>();
        if (failure == null) {
            for (var topic : ((ListOffsetsResponse) answer).topics()) {
                for (var row : topic.partitions()) {
                    found.put(new TopicPartition(topic.name(), row.partitionIndex()), row);
                }
            }
        }
        var again = new ArrayList<String>();
        for (ReadPosition each : missing) {
            each.asking = false;
            Long beginAt = wanted.get(each.partition);
            if (!beginAt.equals(each.beginAt)) continue;
            var row = found.get(each.partition);
            if (row != null && row.errorCode() == Errors.NONE) {
                recovered(each);
                // Nothing as late as the time asked for: what comes next is.
                if (row.offset() >= 0) each.seek(row.offset());
                else each.begin(Admin.LATEST);
            } else if (row == null || Errors.retriable(row.errorCode())
                    || row.errorCode() == Errors.FENCED_LEADER_EPOCH) {
                holdBack(each, row != null ? Errors.message(row.errorCode())
                        : failure == null ? "its leader did not answer for it" : failure.getMessage());
                if (!again.contains(each.partition.topic())) again.add(each.partition.topic());
            } else {
                throw new Refused(row.errorCode(), each.partition.toString(), null);
            }
        }
        if (!again.isEmpty()) askPicture(again);
    }

    public void close() {
        records.close();
    }
}
