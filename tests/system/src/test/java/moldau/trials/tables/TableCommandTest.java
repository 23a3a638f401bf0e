package moldau.trials.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import moldau.base.failure.Exit;
import moldau.trials.kit.TestNode;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `moldau table` runs from the jars of the build, and needs no other program.
class TableCommandTest {
    @Test
    void aTopicBecomesATableWhoseStatusShowsTheLag(@TempDir Path home) throws Exception {
        try (TestNode node = TestNode.alone(home, Map.of("auto.create.topics.enable", "true"));
                Place place = Place.directory(home);
                Producer<byte[], byte[]> producer = Traffic.producer(node.bootstrap(), Map.of())) {
            for (String key : List.of("tea", "pot", "tea")) producer.send(record(key)).get();

            Program run = place.table(node.bootstrap(), "run Shop.stock --mode latest --until-caught-up").endsWith(0);
            producer.send(record("bag")).get();
            Program status = place.table(node.bootstrap(), "status").endsWith(0);

            assertEquals(List.of("Shop.stock: the table is file://" + home.toRealPath() + "/tables/shop_stock",
                    "Shop.stock: 2 rows from 3 records, 0 errors; caught up"), run.out().lines().toList());
            assertLinesMatch(List.of("TOPIC +TABLE +MODE +ROWS +ERRORS +LAG +FILES +SIZE +LAST-COMMIT +STATE",
                    "Shop.stock +shop_stock +latest +2 +0 +1 +1 .* ago +behind"), status.out().lines().toList());
            assertEquals("", run.err() + status.err());
        }
    }

    @Test
    void aStartWithWrongOptionsSpoilsNoRow(@TempDir Path home) throws Exception {
        Files.writeString(home.resolve("right.json"), "{\"properties\": {\"n\": {\"type\": \"integer\"}}}");
        Files.writeString(home.resolve("wrong.json"), "{\"properties\": {\"n\": {\"type\": \"boolean\"}}}");
        String run = "run Shop.stock --mode latest --until-caught-up";
        String right = run + " --key-as text --schema right.json";
        try (TestNode node = TestNode.alone(home, Map.of("auto.create.topics.enable", "true"));
                Place place = Place.directory(home);
                Producer<byte[], byte[]> producer = Traffic.producer(node.bootstrap(), Map.of())) {
            producer.send(record("pot", null)).get();
            producer.send(record("tea", "{\"n\": 1}")).get();
            place.table(node.bootstrap(), run + " --schema wrong.json").endsWith(1).prints("no record fits");
            place.table(node.bootstrap(), right).endsWith(0).prints("1 row from 2 records, 0 errors");

            producer.send(record("tea", "{\"n\": 2}")).get();
            place.table(node.bootstrap(), run + " --key-as text").endsWith(1).prints("no record fits");
            place.table(node.bootstrap(), run + " --schema right.json").endsWith(1).prints("with --key-as text");
            place.table(node.bootstrap(), right + " --schema wrong.json").endsWith(2).prints("one --schema");
            place.table(node.bootstrap(), right).endsWith(0).prints("1 row from 3 records, 0 errors");

            producer.send(record("bag", "no JSON")).get();
            place.table(node.bootstrap(), right).endsWith(0).prints("2 rows from 4 records, 1 error");
        }
    }

    @Test
    void aWriterOutlivesItsTemporaryFilesAndKeepsAllOfThemInOneFolder(@TempDir Path home) throws Exception {
        try (TestNode node = TestNode.alone(home, Map.of("auto.create.topics.enable", "true"));
                Place place = Place.directory(home);
                Producer<byte[], byte[]> producer = Traffic.producer(node.bootstrap(), Map.of())) {
            producer.send(record("tea")).get();
            Program writer = place.table(node.bootstrap(), "run Shop.stock --mode latest --interval 200ms")
                    .prints("1 row from 1 record");
            writer.signal("STOP");
            new Program(home, List.of("sh", "-c", "! ls snappy-* && rm -r moldau-table-*")).endsWith(0);
            writer.signal("CONT");
            producer.send(record("tea")).get();

            writer.prints("1 row from 2 records");
        }
    }

    @Test
    @Tag("long")
    @Tag("services")
    void rowsAreRepairedErasedAndExpiredBesideAWriterThatFollowsAPattern(@TempDir Path home) throws Exception {
        Files.writeString(home.resolve("old.json"), "{\"properties\": {\"n\": {\"type\": \"integer\"}}}");
        Files.writeString(home.resolve("new.json"), "{\"properties\": {\"n\": {\"type\": \"number\"}}}");
        try (TestNode node = TestNode.alone(home, Map.of("auto.create.topics.enable", "true"));
                Place place = Place.directory(home);
                Producer<byte[], byte[]> producer = Traffic.producer(node.bootstrap(), Map.of())) {
            Function<String, Program> table = words -> place.table(node.bootstrap(), words);
            Program writer = table.apply("run --topics Shop[.].* --schema old.json --partition-by day --interval 200ms")
                    .prints("no topic matches");
            producer.send(new ProducerRecord<>("Other", new byte[0]));
            producer.send(new ProducerRecord<>("Shop.stock", 0, 0L, null, "{}".getBytes(StandardCharsets.UTF_8)));
            producer.send(record("tea", "{\"n\": 1}"));
            producer.send(record("pot", "{\"n\": 0.5}")).get();
            writer.prints("3 rows from 3 records, 1 error");

            table.apply("repair Shop.stock --schema new.json").endsWith(0).prints("repaired 1 row; 0 rows with errors");
            table.apply("erase Shop.stock --key tea").endsWith(Exit.USAGE).prints("--yes");
            table.apply("erase Shop.stock --key tea --yes").endsWith(0).prints("erased 1 row");
            table.apply("erase Shop.stock --key tea --yes").endsWith(Exit.NOT_FOUND).prints("M-2273");
            table.apply("expire Shop.stock --after 1d --yes").endsWith(0);

            writer.prints("removed old rows, and has 1 row now");
            assertLinesMatch(List.of("TOPIC.*", "Shop.stock +shop_stock +append +1 +0 +0 +1 .* caught-up"),
                    table.apply("status").endsWith(0).out().lines().toList());
        }
    }

    private static ProducerRecord<byte[], byte[]> record(String key) {
        return record(key, "1");
    }

    private static ProducerRecord<byte[], byte[]> record(String key, String value) {
        return new ProducerRecord<>("Shop.stock", key.getBytes(StandardCharsets.UTF_8),
                value == null ? null : value.getBytes(StandardCharsets.UTF_8));
    }
}
