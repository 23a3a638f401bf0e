package moldau.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.consumer.LogTruncationException;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.OffsetForLeaderEpochRequest;
import moldau.wire.message.OffsetForLeaderEpochResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Test;

/// Our consumer against one partition whose leaders change and lose records, in simulated time.
class LogTruncationTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final String MARKER = "marker";

    private final Universe universe = new Universe(8, Weather.CALM);
    private final ScriptedBroker broker = new ScriptedBroker(universe, "leader", this::answer);
    private final List<Entry> log = new ArrayList<>();
    private final List<String> read = new ArrayList<>();
    private final ArrayDeque<Short> checkErrors = new ArrayDeque<>();
    private Uuid topicId = new Uuid(1, 2);
    private boolean isTopicKnown = true;
    private int epoch;
    private Consumer consumer;

    private record Entry(int epoch, String value) {}

    @Test
    void nothingIsAskedWhileTheLeaderStaysAndOnceWhenItChanges() {
        readAll("none", "a", "b");
        write("c");
        poll();
        assertEquals(0, checks());

        elect(3, "d");
        poll();

        assertEquals(List.of("a", "b", "c", "d"), read);
        assertEquals(1, checks());
    }

    @Test
    void whatTookThePlaceOfLostRecordsIsRead() {
        readAll("latest", "a", "b", "c");
        checkErrors.addAll(List.of(Errors.UNKNOWN_LEADER_EPOCH, Errors.NOT_LEADER_OR_FOLLOWER));

        elect(1, "x", "y", "z");
        poll();

        assertEquals(List.of("a", "b", "c", "x", "y", "z"), read);
        assertEquals(at(4, 1), consumer.next(PARTITION));
        assertEquals("", consumer.waitingFor());
    }

    @Test
    void withoutAPolicyTheProgramIsToldUntilItSeeks() {
        readAll("none", "a", "b", "c");

        elect(1, "x", "y", "z");

        for (int i = 0; i < 2; i++) {
            LogTruncationException cut = cut();
            assertEquals(Map.of(PARTITION, 3L), cut.offsetOutOfRangePartitions());
            assertEquals(Map.of(PARTITION, at(1, 0)), cut.divergentOffsets());
        }
        consumer.seek(PARTITION, at(1, 0));
        poll();
        assertEquals(List.of("a", "b", "c", "x", "y", "z"), read);
    }

    @Test
    void aPositionThatComesWithAnEpochIsCheckedEvenWhilePaused() {
        write("a");
        elect(1, "x", "y", "z");
        open("none");
        consumer.pause(List.of(PARTITION));

        consumer.seek(PARTITION, at(3, 0));

        assertEquals(Map.of(PARTITION, at(1, 0)), cut().divergentOffsets());
    }

    @Test
    void aSeekOutdatesTheAnswerThatIsOnItsWay() {
        write("a");
        elect(1, "x", "y", "z");
        open("none");
        consumer.seek(PARTITION, at(3, 0));
        while (checks() == 0) step();

        consumer.seek(PARTITION, 3);
        poll();

        assertEquals(List.of("z"), read);
    }

    @Test
    void whatWasFetchedAheadOfAnOldLeaderDoesNotHideTheCut() {
        write("a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l");
        open("latest");
        consumer.seek(PARTITION, 0);
        while (read.isEmpty()) step();

        elect(1, "x");
        poll();

        assertEquals("x", read.getLast());
        assertEquals(at(2, 1), consumer.next(PARTITION));
    }

    @Test
    void aMarkerOfALaterEpochIsNoCut() {
        write("a");
        elect(1, MARKER);
        readAll("none");
        assertEquals(at(2, 1), consumer.next(PARTITION));

        elect(2, "b");
        poll();

        assertEquals(List.of("a", "b"), read);
    }

    @Test
    void anEndThatWasLookedUpIsCheckedToo() {
        write("a", "b", "c");
        open("latest");
        poll();
        assertEquals(new OffsetAndMetadata(3), consumer.next(PARTITION));

        elect(1, "x", "y", "z");
        poll();

        assertEquals(List.of("x", "y", "z"), read);
    }

    @Test
    void aTopicMadeAnewIsNotHeldAgainstOldEpochs() {
        epoch = 5;
        readAll("earliest", "a", "b");

        topicId = new Uuid(3, 4);
        epoch = -1;
        elect(0, "x");
        poll();

        assertEquals(List.of("a", "b", "x"), read);
        assertEquals(0, checks());
    }

    @Test
    void anOlderLeaderIsNotBelievedAfterTheTopicWasUnknown() {
        epoch = 5;
        readAll("earliest", "a", "b");
        isTopicKnown = false;
        poll();

        isTopicKnown = true;
        epoch = 3;
        elect(0, "stale");
        poll();

        assertEquals(List.of("a", "b"), read);
        assertEquals(at(2, 5), consumer.next(PARTITION));
    }

    private static OffsetAndMetadata at(long offset, int epoch) {
        return new OffsetAndMetadata(offset, Optional.of(epoch), "");
    }

    private void open(String policy) {
        consumer = PlainConsumer.open(universe.host("consumer").boot(1), Map.of(
                "bootstrap.servers", "leader:9092", "auto.offset.reset", policy, "max.poll.records", "1"));
        consumer.assign(List.of(PARTITION));
    }

    private void readAll(String policy, String... values) {
        write(values);
        open(policy);
        consumer.seek(PARTITION, 0);
        poll();
    }

    private void step() {
        for (Received each : consumer.poll(Duration.ZERO)) read.add(new String(each.value(), UTF_8));
        universe.run(100_000_000L);
    }

    private void poll() {
        for (int i = 0; i < 50; i++) step();
    }

    private LogTruncationException cut() {
        return assertInstanceOf(LogTruncationException.class, assertThrows(Refused.class, this::poll).getCause());
    }

    private int checks() {
        return ScriptedGroup.heard(broker, OffsetForLeaderEpochRequest.class).size();
    }

    private void write(String... values) {
        for (String each : values) log.add(new Entry(epoch, each));
    }

    /// The next leader has so many records of the last one, and writes others.
    private void elect(int kept, String... values) {
        log.subList(kept, log.size()).clear();
        epoch++;
        write(values);
    }

    private Response answer(Request request) {
        return switch (request) {
            case MetadataRequest _ -> metadata();
            case FetchRequest fetch -> fetched(fetch.topics().getFirst());
            case ListOffsetsRequest list -> listed(list.topics().getFirst().partitions().getFirst());
            case OffsetForLeaderEpochRequest check -> ended(check.topics().getFirst().partitions().getFirst());
            default -> throw new AssertionError("nobody answers " + request);
        };
    }

    private MetadataResponse metadata() {
        var topic = MetadataResponse.Topic.DEFAULT.withName("t");
        return MetadataResponse.DEFAULT.withBrokers(List.of(new MetadataResponse.Broker(1, "leader", 9092, null)))
                .withTopics(List.of(!isTopicKnown ? topic.withErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION)
                        : topic.withTopicId(topicId).withPartitions(
                                List.of(MetadataResponse.Partition.DEFAULT.withLeaderId(1).withLeaderEpoch(epoch)))));
    }

    private short error(int believed) {
        if (!isTopicKnown) return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        return believed == epoch ? Errors.NONE
                : believed < epoch ? Errors.FENCED_LEADER_EPOCH : Errors.UNKNOWN_LEADER_EPOCH;
    }

    private FetchResponse fetched(FetchRequest.Topic topic) {
        var asked = topic.partitions().getFirst();
        short error = topic.topicId().equals(topicId) ? error(asked.currentLeaderEpoch()) : Errors.UNKNOWN_TOPIC_ID;
        if (error == Errors.NONE && asked.fetchOffset() > log.size()) error = Errors.OFFSET_OUT_OF_RANGE;
        var row = FetchResponse.Partition.DEFAULT.withErrorCode(error).withHighWatermark(log.size());
        if (error == Errors.NONE) row = row.withRecords(batches((int) asked.fetchOffset()));
        return FetchResponse.DEFAULT.withResponses(
                List.of(FetchResponse.Topic.DEFAULT.withTopicId(topic.topicId()).withPartitions(List.of(row))));
    }

    private ByteBuffer batches(int from) {
        ByteBuffer all = ByteBuffer.allocate(128 * (log.size() - from));
        for (int offset = from; offset < log.size(); offset++) {
            Entry entry = log.get(offset);
            boolean isMarker = entry.value().equals(MARKER);
            try (var builder = new BatchBuilder()) {
                builder.begin(offset).append(1, null, entry.value().getBytes(UTF_8));
                all.put(builder.build(new Head(Head.DEFAULT.compression(), offset, entry.epoch(), 7, (short) 0, 0,
                        isMarker, isMarker, Head.DEFAULT.appendTimeMs())));
            }
        }
        return all.flip();
    }

    private ListOffsetsResponse listed(ListOffsetsRequest.Partition asked) {
        boolean isEnd = asked.timestamp() == AdminOffsets.LATEST;
        var row = new ListOffsetsResponse.Partition(0, error(asked.currentLeaderEpoch()), -1,
                isEnd ? log.size() : 0, isEnd ? epoch : log.getFirst().epoch());
        return ListOffsetsResponse.DEFAULT.withTopics(List.of(new ListOffsetsResponse.Topic("t", List.of(row))));
    }

    private OffsetForLeaderEpochResponse ended(OffsetForLeaderEpochRequest.Partition asked) {
        long end = log.stream().filter(each -> each.epoch() <= asked.leaderEpoch()).count();
        short error = checkErrors.isEmpty() ? error(asked.currentLeaderEpoch()) : checkErrors.poll();
        return new OffsetForLeaderEpochResponse(0, List.of(new OffsetForLeaderEpochResponse.Topic("t",
                List.of(new OffsetForLeaderEpochResponse.Partition(error, 0, asked.leaderEpoch(), end)))));
    }
}
