package moldau.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.cli.terminal.Terminal;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `moldau consume --exit` ends with 0 only if it has printed every committed record.
@Tag("long")
class ConsumeBehindTransactionTest extends CommandsOnNode {
    private static KafkaProducer<String, String> beginWith(String topic, String value) {
        var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", server.bootstrapServers(),
                "transactional.id", topic + "-" + value), new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, value));
        producer.flush();
        return producer;
    }

    @Test
    void itWaitsForATransactionThatHidesCommittedRecords() {
        fill("awaited", "before\n");
        try (var open = beginWith("awaited", "open")) {
            ok("behind\n", "produce", "awaited");
            var out = new ByteArrayOutputStream();
            var err = new PrintStream(new ByteArrayOutputStream()) {
                @Override
                public void println(String line) {
                    if (line.contains("waiting for the open transaction at offset 1")) open.abortTransaction();
                }
            };

            int exit = Main.run(new Terminal(InputStream.nullInputStream(), new PrintStream(out), err, Map.of(), false,
                    false, false), List.of("consume", "awaited", "--from-beginning", "--exit", "-b",
                    server.bootstrapServers()));

            assertEquals(Exit.OK, exit);
            assertEquals("before\nbehind\n", out.toString(UTF_8));
        }
    }

    @Test
    void itFailsIfThatStaysOpenAndItsGroupGetsTheRestLater() {
        fill("stuck", "before\n");
        try (var open = beginWith("stuck", "open"); var other = beginWith("stuck", "behind")) {
            other.commitTransaction();

            Said said = say("", "consume", "stuck", "-g", "stuck", "--from-beginning", "--exit",
                    "-X", "default.api.timeout.ms=4000", "-X", "request.timeout.ms=4000");
            open.commitTransaction();

            assertEquals(Exit.FAILED, said.exit(), said.toString());
            assertEquals("before\n", said.out());
            assertTrue(said.err().contains("stuck-0: they lie behind the transaction at offset 1"), said.err());
            assertEquals("open\nbehind\n", read("stuck", "-g", "stuck"));
        }
    }

    @Test
    void itEndsAtATransactionThatHidesNothingCommitted() {
        fill("whole", "before\n");
        try (var _ = beginWith("whole", "open"); var other = beginWith("whole", "aborted")) {
            other.abortTransaction();

            assertEquals("before\n", read("whole"));
        }
    }
}
