package moldau.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.cli.session.ClusterClients;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.producer.Murmur2;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.records.key.KeyPartitioner;
import moldau.replay.RangeReader;
import moldau.replay.Replay;
import moldau.replay.ReplayFailure;
import moldau.replay.ReplayPlan;
import moldau.replay.ReplayRequest;
import moldau.wire.batch.Header;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@Tag("services")
class ReplayCommandTest extends CommandsOnNode {
    private static final String QUEUE = "__dlq.errors.";

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(UTF_8);
    }

    private static Map<String, String> connection() {
        return Map.of("bootstrap.servers", server.bootstrapServers());
    }

    private static void write(Event... events) {
        try (Producer producer = Producer.open(connection())) {
            Stream.of(events).map(producer::send).toList().forEach(CompletableFuture::join);
        }
    }

    /// Creates a topic with three partitions, and its dead-letter topic with one.
    private static void create(String topic) {
        ok("", "topic", "create", topic, "-p", "3");
        ok("", "topic", "create", "dlq." + topic, "-p", "1");
    }

    /// Returns the dead letter of a record in partition 2.
    private static Event letter(String prefix, String topic, long offset, String value, Header... own) {
        var headers = new ArrayList<>(List.of(own));
        headers.addAll(List.of(Header.of(prefix + "topic", topic), Header.of(prefix + "partition", "2"),
                Header.of(prefix + "offset", "" + offset), Header.of(prefix + "group", "g" + offset)));
        return new Event("dlq." + topic, 0, Event.NOW, value == null ? null : bytes("k"), bytes(value), headers);
    }

    private static String replay(int count, String... words) {
        String out = ok("", Stream.concat(Stream.of("replay", "--yes"), Stream.of(words)).toArray(String[]::new));
        assertTrue(out.endsWith("sent " + ReplayPlan.records(count) + "\n"), out);
        return out;
    }

    private static void fails(String reason, String... words) {
        Said said = say("", words);
        assertTrue(said.exit() != Exit.OK && said.err().contains(reason), said.toString());
    }

    @Test
    void deadLettersGoBackToTheirPartitionWithTheirOwnHeadersOnce() {
        create("back");
        Event first = letter(QUEUE, "back", 0, "a", Header.of("trace", "1"));
        ok("a\nb\n", "produce", "back", "-p", "2", "-k", "k");
        write(first, first, letter("__streams.errors.", "back", 1, "b", Header.of("trace", "2")));
        assertTrue(ok("", "replay", "dlq.back", "--dry-run").contains("Other groups will see"));
        fails("--yes", "replay", "dlq.back");
        assertEquals("a\nb\n", read("back"));
        replay(2, "dlq.back");
        assertEquals("2 k a trace=1,__replay.source=dlq.back/0/0\n2 k b trace=2,__replay.source=dlq.back/0/2\n",
                read("back", "-f", "%p %k %v %h\\n").replaceFirst("2 k a \n2 k b \n", ""));
        ok("", "topic", "trim", "back", "--before", "end", "--yes");
        replay(0, "dlq.back");
        replay(1, "dlq.back", "--again", "--group", "g1", "--allow-unchecked");
        assertEquals("b\n", read("back"));
    }

    @Test
    void aLetterWithoutACopyIsCompletedFromItsOriginalAndNeverSentEmpty() {
        create("bare");
        write(Stream.of("gone", "kept", "other").map(each ->
                new Event("bare", 2, Event.NOW, bytes("k"), bytes(each), List.of(Header.of("trace", each))))
                .toArray(Event[]::new));
        write(letter("__streams.errors.", "bare", 0, null));
        write(letter(QUEUE, "bare", 1, null), letter(QUEUE, "bare", 2, "other"));
        ok("", "topic", "trim", "bare", "--before", "1", "--yes");
        replay(1, "dlq.bare", "--where", "kept");
        fails("has no copy", "replay", "dlq.bare", "--yes");
        assertEquals(List.of("kept trace=kept,__replay.source=dlq.bare/0/1",
                "other trace=other,__replay.source=dlq.bare/0/2"),
                read("bare", "-f", "%v %h\\n").lines().skip(2).toList());
    }

    @Test
    void conditionsThatOverlapRepeatNeitherRecordsNorTheirCopies() {
        fill("plain", "{\"n\":1}\n{\"n\":2}\n{\"n\":3}\n");
        fails("--to", "replay", "plain", "--yes");
        replay(1, "plain", "--where", "n > 2");
        replay(1, "plain", "--where", "n > 1");
        replay(1, "plain", "-o", "0");
        replay(0, "plain", "--where", "n > 0");
        fails("no committed record", "replay", "plain", "-o", "99", "--yes");
        assertEquals("123321", read("plain").replaceAll("\\D", ""));
    }

    @Test
    void anotherNumberOfPartitionsGoesByKey() {
        fill("narrow", "a 1\nb 1\nc 1\nd 1\n", "-f", "%k %v\\n");
        ok("", "topic", "create", "wide", "-p", "5");
        replay(4, "narrow", "--to", "wide");
        for (String each : read("wide", "-f", "%k%p\\n").lines().toList()) {
            assertEquals("" + Murmur2.partition(bytes(each.substring(0, 1)), 5), each.substring(1));
        }
        Said piped = say(read("narrow", "-o", "json"), "produce", "wide", "--json");
        assertTrue(piped.exit() == Exit.FAILED && piped.err().contains("partition by key"), piped.toString());
    }

    @Test
    void keysJoinThoseOfTheTargetsProducersAlsoAfterPartitionsWereAdded() {
        List<String> keys = IntStream.range(0, 120).mapToObj(each -> "customer-" + each).toList();
        fill("parked", String.join(" 1\n", keys) + " 1\n", "-f", "%k %v\n");
        for (KeyPartitioner each : KeyPartitioner.values()) {
            String target = "by-" + each;
            ok("", "topic", "create", target, "-p", "6");
            for (int count : List.of(4, 6)) {
                write(keys.stream().map(key -> bytes(count == 4 ? "old-" + key : key)).map(key ->
                        new Event(target, each.partition(key, count), count, key, key, List.of()))
                        .toArray(Event[]::new));
            }
            // The later runs find only copies at the ends of the partitions.
            for (int run = 0; run < 5; run++) {
                String out = replay(120, "parked", "--to", target, "--again");
                assertTrue(out.contains("by the partitioner '" + each), out);
            }
            assertEquals(240, read(target, "-f", "%k %p\n").lines().distinct().count());
        }
    }

    @Test
    void aNamedPartitionerPlacesTheFirstKeys() {
        fill("lone", "1\n", "-k", "123456789");
        ok("", "topic", "create", "empty", "-p", "7");
        replay(1, "lone", "--to", "empty", "--partitioner", "librdkafka");
        // These are the published check values of CRC-32 and FNV-1a.
        assertEquals(0xCBF43926L % 7 + "\n", read("empty", "-f", "%p\n"));
        assertEquals(-(0xbf9cf968 % 1_000), KeyPartitioner.SARAMA.partition(bytes("foobar"), 1_000));
    }

    @Test
    void onlyLettersOfCommittedRecordsAreSent() {
        create("paid");
        var settings = new HashMap<String, Object>(connection());
        settings.put("transactional.id", "shop");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            long offset = 0;
            for (String each : List.of("aborted", "committed", "open")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("paid", 2, "k", each));
                producer.flush();
                write(letter("__connect.errors.", "paid", offset, each));
                offset += 2;
                if (each.equals("aborted")) producer.abortTransaction();
                if (each.equals("committed")) producer.commitTransaction();
            }
            fails("still open", "replay", "dlq.paid", "--yes");
            producer.commitTransaction();
        }
        ok("", "consume", "paid", "--from-beginning", "--committed", "-n", "2");
        assertTrue(replay(1, "dlq.paid").contains("transaction was aborted: 1 record"));
        assertEquals("committed\nopen\n".repeat(2), read("paid", "--committed"));
        ok("", "topic", "trim", "paid", "--before", "end", "--yes");
        fails("may belong to an aborted transaction", "replay", "dlq.paid", "--yes");
        replay(1, "dlq.paid", "--allow-unchecked");
    }

    @Test
    void aJournalThatHasForgottenRepeatsNothing() {
        fill("noted", "a\n");
        fill("sink", "x\n".repeat(10));
        fails("cannot be the journal", "replay", "noted", "-o", "0", "--journal", "sink", "--yes");
        ok("", "topic", "create", "by-hand", "--retention", "7d");
        assertTrue(replay(1, "noted", "--to", "sink", "--journal", "by-hand").contains("retention of by-hand"));
        ok("", "topic", "trim", "by-hand", "--before", "end", "--yes");
        replay(0, "noted", "--to", "sink", "--journal", "by-hand");
        assertEquals(11, read("sink").lines().count());
        replay(1, "noted", "--to", "sink", "--journal", "by-hand", "--again");
        ok("b\n", "produce", "noted");
        replay(1, "noted", "--to", "sink", "--journal", "by-hand");
    }

    @Test
    void aRecordIsSentIfItsTargetShowsThatItWasNot() {
        fill("early", "a\nb\n");
        fill("kept", "");
        ok("", "topic", "create", "short-lived", "--retention", "7d");
        replay(1, "early", "-p", "0", "-o", "0", "--to", "kept", "--journal", "short-lived");
        ok("", "topic", "trim", "short-lived", "--before", "end", "--yes");

        replay(1, "early", "--to", "kept", "--journal", "short-lived");
        assertEquals("a\nb\n", read("kept"));

        ok("", "topic", "trim", "short-lived", "--before", "end", "--yes");
        ok("", "topic", "trim", "kept", "--before", "end", "--yes");
        fails("oldest entries are deleted", "replay", "early", "--to", "kept", "--journal", "short-lived", "--yes");
        assertEquals("", read("kept"));
        fill("young", "c\n");
        replay(1, "young", "--to", "kept", "--journal", "short-lived");
    }

    @Test
    void aMereSuspicionRefusesNoRecord() {
        fill("counted", "a\n", "-H", "dlq-attempts=0");
        fill("dlt-prices", "a\n");
        fill("retries.dlq", "a\n");

        for (String each : List.of("counted", "dlt-prices")) replay(1, each, "--where", "a");
        assertTrue(replay(1, "retries.dlq", "-p", "0", "-o", "0").contains("seem to be dead letters"));
    }

    @Test
    void lettersOfAnUnknownLibraryAreNotAppendedToTheirOwnTopic() {
        fill("mail.DLT", "a\n");
        fill("failures", "a\n", "-H", "dead-letter-reason=late");
        for (String each : List.of("mail.DLT", "failures")) fails("--to", "replay", each, "--where", "a", "--yes");
    }

    @Test
    void theKeptTimeIsThatOfTheOriginal() {
        create("timed");
        write(new Event("timed", 2, 4_711, bytes("k"), bytes("a"), List.of(Header.of("trace", "1"))));
        write(letter(QUEUE, "timed", 0, "a", Header.of("trace", "1")));
        replay(1, "dlq.timed", "--keep-time");
        assertEquals("4711\n4711\n", read("timed", "-f", "%d\n"));
    }

    @Test
    void aRecordThatFitsOnlyCompressedIsCompressed() {
        String line = "x".repeat(3_000_000) + "\n";
        fill("packed", line, "-z", "lz4", "-X", "max.request.size=4000000");
        replay(1, "packed", "-o", "0");
        assertEquals(2 * line.length(), read("packed").length());
    }

    @Test
    void pipedDeadLettersReturnToTheirPartition() {
        create("piped");
        write(letter(QUEUE, "piped", 0, "a"));
        ok(read("dlq.piped", "-o", "json"), "produce", "piped", "--json");
        assertEquals("2 a\n", read("piped", "-f", "%p %v\\n"));
    }

    @Test
    void replaysAtTheSameTimeSendEachRecordOnce() {
        String numbers = IntStream.range(0, 3_500).mapToObj(each -> each + "\n").collect(Collectors.joining());
        fill("many", numbers);
        ok("", "topic", "create", "once", "-p", "1");
        Runnable run = () -> say("", "replay", "many", "--to", "once", "--yes");
        Stream.generate(() -> CompletableFuture.runAsync(run, Thread::startVirtualThread)).limit(3).toList()
                .forEach(CompletableFuture::join);
        run.run();
        assertEquals(numbers, read("once"));
    }

    @Test
    void aBatchThatWasInterruptedIsCompleted() {
        fill("cut", "a\nb\nc\n");
        fill("rest", "a\n", "-H", "__replay.source=cut/0/0");
        ok("", "topic", "create", "notes", "--compact");
        try (ClusterAdmin admin = ClusterAdmin.open(connection())) {
            write(new Event("notes", 0, 1, bytes("cut/" + admin.topics().find("cut").topicId() + "/killed"),
                    bytes("records rest 0 0 3\nend rest 0 0"), List.of()));
        }
        replay(2, "cut", "--to", "rest", "--journal", "notes");
        assertEquals("a\nb\nc\n", read("rest"));
        ok("", "topic", "trim", "rest", "--before", "end", "--yes");
        replay(0, "cut", "--to", "rest", "--journal", "notes");
    }

    @Test
    void anInterruptedBatchIsNotRepeatedAfterItsTargetHasDeletedIt() {
        fill("halted", "a\nb\n");
        fill("expired", "a\n", "-H", "__replay.source=halted/0/0");
        ok("", "topic", "trim", "expired", "--before", "end", "--yes");
        ok("", "topic", "create", "claims", "--compact");
        try (ClusterAdmin admin = ClusterAdmin.open(connection())) {
            write(new Event("claims", 0, 1, bytes("halted/" + admin.topics().find("halted").topicId() + "/killed"),
                    bytes("records expired 0 0 2\nend expired 0 0"), List.of()));
        }

        fails("an interrupted replay", "replay", "halted", "--to", "expired", "--journal", "claims", "--yes");
        replay(1, "halted", "--to", "expired", "--journal", "claims", "-o", "1", "--again");

        assertEquals("b\n", read("expired"));
    }

    @Test
    void aRecordThatIsTooLargeIsReportedAndCanBeSentLater() {
        String noise = new Random(1).ints(500).mapToObj(Integer::toString).collect(Collectors.joining());
        fill("large", "a\n" + noise + "\nc\n");
        ok("", "topic", "create", "small", "-p", "1", "-c", "max.message.bytes=1000");
        fails("max.message.bytes", "replay", "large", "--to", "small", "--yes");
        assertEquals("a\nc\n", read("small"));
        ok("", "topic", "alter", "small", "-c", "max.message.bytes=10000");
        replay(1, "large", "--to", "small");
    }

    @Test
    void batchesOfManyJournalEntriesSendEachRecordOnceAndInOrder() {
        String all = IntStream.range(0, 9_000).mapToObj(i -> "{\"part\":" + i / 700 % 2 + ",\"n\":" + i + "}\n")
                .collect(Collectors.joining());
        fill("bulk", all);
        ok("", "topic", "create", "bulk-copy", "-p", "1");

        replay(4_200, "bulk", "--to", "bulk-copy", "--where", "part = 1");
        replay(4_800, "bulk", "--to", "bulk-copy");
        replay(0, "bulk", "--to", "bulk-copy");

        List<String> expected = Stream.of("\"part\":1", "\"part\":0")
                .flatMap(part -> all.lines().filter(each -> each.contains(part))).toList();
        assertEquals(expected, read("bulk-copy").lines().toList());
    }

    @Test
    void aQuotaThatHasLetABurstPassOnlySlowsAReplayDown() {
        String padding = "x".repeat(1_000);
        ok("", "topic", "create", "heavy", "-p", "1");
        write(IntStream.range(0, 7_000)
                .mapToObj(i -> new Event("heavy", 0, Event.NOW, null, bytes(i + padding), List.of()))
                .toArray(Event[]::new));
        ok("", "topic", "create", "heavy-copy", "-p", "3");
        ok("", "quota", "set", "client", "throttled", "--produce", "300KB");

        replay(7_000, "heavy", "--to", "heavy-copy", "-X", "client.id=throttled");

        replay(0, "heavy", "--to", "heavy-copy");
        List<String> copies = read("heavy-copy").lines().toList();
        assertEquals(7_000, copies.size());
        assertEquals(7_000, Set.copyOf(copies).size());
    }

    @Test
    void aReplayStopsAtTheRecordsThatAnotherHasSentSinceItsPreview() {
        fill("contested", "x\n".repeat(5_000));
        ok("", "topic", "create", "prize", "-p", "1");
        var request = new ReplayRequest("contested", Map.of(new TopicPartition("contested", 0), 0L), Map.of(), null,
                null, "prize", Set.of(), null, ReplayRequest.DEFAULT_JOURNAL);
        try (var cluster = new ClusterClients(server.bootstrapServers(), Map.of());
                Consumer source = cluster.consumer(RangeReader.OF_SOURCE);
                Consumer lookups = cluster.consumer(RangeReader.OF_LOOKUPS);
                Producer producer = cluster.producer(Replay.PRODUCER_SETTINGS)) {
            var readers = new Replay.Readers(RangeReader.of(source), RangeReader.of(lookups), RangeReader.of(lookups));
            var slower = new Replay(cluster.admin(), readers, request, _ -> {});
            slower.plan(() -> {});
            replay(1, "contested", "-o", "2500", "--to", "prize");

            var stop = assertThrows(ReplayFailure.class, () -> slower.send(producer, Replay.BATCH_BYTES, () -> false));

            assertTrue(stop.getMessage().contains("Another replay"), stop.getMessage());
            replay(4_999 - (int) slower.sent(), "contested", "--to", "prize");
        }
        assertEquals(5_000, read("prize").lines().count());
    }

    @Test
    void aTopicThatIsCreatedAgainHasNewRecords() {
        fill("twice", "a\n");
        replay(1, "twice", "-o", "0");
        assertTrue(ok("", "topic", "create", "twice", "--if-not-exists").contains("already exists"));
        ok("", "topic", "delete", "twice", "--yes");
        fill("twice", "b\n");
        replay(1, "twice", "-o", "0");
    }

    @Test
    void nothingIsSentTwiceAfterTheJournalOrTheTopicsIdIsLost() {
        fill("moved", "a\nb\n");
        fill("arrived", "");
        String[] words = {"moved", "--to", "arrived", "--journal", "lost"};
        replay(2, words);
        String lines = read("moved", "-o", "json");

        ok("", "topic", "delete", "moved", "--yes");
        fill("moved", lines, "--json");
        replay(0, words);
        ok("", "topic", "delete", "lost", "--yes");
        ok("c\n", "produce", "moved");
        replay(1, words);
        assertEquals("a\nb\nc\n", read("arrived"));

        ok("", "topic", "trim", "arrived", "--before", "end", "--yes");
        replay(0, words);
    }

    @Test
    void aLetterThatMayLackItsHeadersIsHeldBack() {
        create("headless");
        write(letter(QUEUE, "headless", 0, "a"));

        fails("--allow-unchecked", "replay", "dlq.headless", "--yes");
        replay(1, "dlq.headless", "--allow-unchecked");
    }

    @Test
    void onlyTheCurrentValueOfAKeyGoesBackIntoItsCompactedTopic() {
        ok("", "topic", "create", "homes", "-p", "1", "-c", "cleanup.policy=compact,delete");
        fill("dlq.homes", "");
        List<String> failed = List.of("gone old", "ann old", "ann new", "bob old", "cy only");
        ok(String.join("\n", failed) + "\nbob \n", "produce", "homes", "-f", "%k %v\\n", "--tombstone");
        ok("", "topic", "trim", "homes", "--before", "1", "--yes");
        for (int offset : List.of(2, 1, 0, 3, 4)) {
            ok(failed.get(offset), "produce", "dlq.homes", "-f", "%k %v\\n", "-H", "__connect.errors.topic=homes",
                    "-H", "__connect.errors.partition=0", "-H", "__connect.errors.offset=" + offset);
        }

        replay(1, "dlq.homes", "-o", "0");
        assertTrue(replay(1, "dlq.homes").contains("(--overwrite sends them): 3 records"));
        assertEquals(List.of("ann new", "cy only"), read("homes", "-f", "%k %v\\n").lines().skip(5).toList());
        replay(1, "dlq.homes", "-o", "1", "--overwrite");
    }

    @Test
    void anotherCompactedTopicGetsOnlyWhatIsNewerThanItsKeys() {
        fill("changes", "10 a 1\n30 a 3\n20 b 2\n40 c 4\n50 c 5\n60 d 6\n", "-f", "%d %k %v\\n");
        ok("", "topic", "create", "table", "-p", "1", "-c", "cleanup.policy=compact,delete");
        ok("20 a mine\n25 b mine\n", "produce", "table", "-f", "%d %k %v\\n");

        replay(1, "changes", "--to", "table", "-o", "4");
        replay(1, "changes", "--to", "table", "-o", "0:5");
        assertEquals("mine\nmine\n5\n3\n", read("table"));

        ok("", "topic", "trim", "table", "--before", "1", "--yes");
        fails("deleted since", "replay", "changes", "--to", "table", "--yes");
        replay(1, "changes", "--to", "table", "-o", "5", "--overwrite");
    }
}
