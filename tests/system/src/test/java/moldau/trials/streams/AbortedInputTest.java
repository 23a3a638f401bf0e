package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.kstream.Materialized;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
@Tag("libraries")
class AbortedInputTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void atLeastOnceReadsAbortedRecordsOnlyOnRequest(boolean isRequested, @TempDir Path home) throws Exception {
        try (Lab lab = Lab.ours(home)) {
            for (String each : List.of("in", "global")) lab.create(each, 1);
            writeAborted(lab);
            for (String each : List.of("in", "global")) lab.write(each, "kept=v");
            var builder = new StreamsBuilder();
            builder.table("in", Materialized.as("rows"));
            builder.globalTable("global", Materialized.as("all"));
            Properties settings = lab.settings("app", "only");
            if (isRequested) settings.put("isolation.level", "read_uncommitted");

            try (KafkaStreams streams = Tables.started(builder.build(), settings)) {
                for (String store : List.of("rows", "all")) {
                    Lab.until("at the end",
                            () -> Tables.rows(streams, store) instanceof Map<?, ?> rows && rows.containsKey("kept"));
                    assertEquals(isRequested ? Set.of("aborted", "kept") : Set.of("kept"),
                            Tables.rows(streams, store).keySet());
                }
            }
        }
    }

    private static void writeAborted(Lab lab) {
        Map<String, Object> settings = Map.of("bootstrap.servers", lab.address(), "transactional.id", "writer");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            for (String each : List.of("in", "global")) producer.send(new ProducerRecord<>(each, "aborted", "v"));
            producer.flush();
            producer.abortTransaction();
        }
    }
}
