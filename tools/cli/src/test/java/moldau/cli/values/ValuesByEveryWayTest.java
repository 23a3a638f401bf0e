package moldau.cli.values;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import moldau.records.json.JsonFields;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Random values of random schemas come back equal, by whichever way they go in and out. `-Dvalues.count=10000` sets
/// how many each format gets, and `-Dvalues.seed` draws others.
@Tag("long")
@Tag("services")
@Timeout(1800)
class ValuesByEveryWayTest {
    private static final int COUNT = Integer.getInteger("values.count", 40);
    private static final long SEED = Long.getLong("values.seed", 1);
    /// More values come with more schemas, and with more values of each.
    private static final int SCHEMAS = Math.max(1, (int) Math.sqrt(COUNT) / 3);

    @TempDir
    static Path directory;

    private static Ways ways;

    @BeforeAll
    static void start() {
        ways = new Ways(directory);
    }

    @AfterAll
    static void stop() {
        ways.close();
    }

    @Test
    void avro() throws Exception {
        tryAll("avro", "avsc", AvroSamples::new);
    }

    @Test
    void protobuf() throws Exception {
        tryAll("protobuf", "proto", ProtobufSamples::new);
    }

    @Test
    void jsonSchema() throws Exception {
        tryAll("jsonschema", "json", JsonSchemaSamples::new);
    }

    private static void tryAll(String format, String extension, Function<Scalars, Sample.Source> sources)
            throws Exception {
        var scalars = new Scalars(new Random(SEED));
        for (int i = 0; i < SCHEMAS; i++) {
            String topic = format + i;
            Sample.Source source = sources.apply(scalars);
            Path file = Files.writeString(directory.resolve(topic + "." + extension), source.schema());
            try {
                ways.command("", "topic", "create", topic, "-p", "1");
                ways.command("", "schema", "add", topic + "-value", file.toString());
                int id = JsonFields.read(ways.getPage("/subjects/" + topic + "-value/versions/latest")).number("id");
                var trip = new RoundTrip(ways, topic, format, id,
                        Stream.generate(source::next).limit(Math.ceilDiv(COUNT, SCHEMAS)).toList());
                trip.writeByEachWay();
                trip.readByEachWay();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + SEED + ", schema " + i + ": " + source.schema() + "\n" + e, e);
            }
        }
    }
}
