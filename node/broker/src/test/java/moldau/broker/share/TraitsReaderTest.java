package moldau.broker.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import moldau.state.share.RecordTraits;
import moldau.state.share.Scheduling;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Codec;
import moldau.wire.batch.Compression;
import moldau.wire.batch.Head;
import moldau.wire.batch.Header;
import moldau.wire.batch.Records;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TraitsReaderTest {
    private static final long NEW_YEAR_MS = 1_767_225_600_000L;

    @ParameterizedTest
    @CsvSource({"0, false", "'', false", "1767225600000, false", "2035-01-01T00:00:00Z, false", "1767225600, true",
        "tomorrow, true", "1767225600000000, true", "2037-01-01T00:00:00Z, true"})
    void aJobWithoutAValidTimeIsGivenUpOnlyIfItBecomesADeadLetter(String header, boolean isInvalid) {
        var reported = new ArrayList<RecordTraits>();
        var scheduling = new Scheduling(0, 0, "at", false, -1);

        RecordTraits job = read(new TraitsReader(scheduling, NEW_YEAR_MS, true, reported::add), header);

        assertEquals(isInvalid, job.isExpired());
        assertEquals(isInvalid ? List.of(job) : List.of(), reported);
        assertFalse(isInvalid && job.dueInMs() > 0);
        assertFalse(read(new TraitsReader(scheduling, NEW_YEAR_MS, false, _ -> {}), header).isExpired());
    }

    @Test
    void aBrokerWhoseClockHasFallenBackGivesUpNoJob() {
        var reader = new TraitsReader(new Scheduling(0, 0, "at", false, -1), 0, true, _ -> {});

        assertFalse(read(reader, "2026-01-02T00:00:00Z").isExpired());
    }

    private static RecordTraits read(TraitsReader reader, String header) {
        try (var builder = new BatchBuilder(); var records = new Records()) {
            builder.append(NEW_YEAR_MS, null, new byte[0], List.of(Header.of("at", header)));
            return reader.of(new Batch().wrap(builder.build(Head.DEFAULT)), records).from(0);
        }
    }

    @Test
    void aTimeIsReadAsProgramsWriteIt() {
        for (String each : List.of("1767225600000", " 1767225600000\r\n", "2026-01-01T00:00:00Z", "2026-01-01t00:00z",
                "2026-01-01 01:00:00.000+01:00", "\"2026-01-01T00:00:00Z\"")) {
            assertEquals(OptionalLong.of(NEW_YEAR_MS), TraitsReader.time(UTF_8.encode(each)), each);
        }
        assertEquals(OptionalLong.of(NEW_YEAR_MS), TraitsReader.time(ByteBuffer.allocate(8).putLong(0, NEW_YEAR_MS)));
    }

    @Test
    void aRecordThatIsTooLargeToUnpackKeepsItsKey() {
        var reader = new TraitsReader(new Scheduling(0, 0, "", true, -1), NEW_YEAR_MS, true, _ -> {});
        String key = "spans two windows".repeat(4_000);
        try (var builder = new BatchBuilder().begin(); var records = new Records(100_000)) {
            builder.append(1, UTF_8.encode(key), ByteBuffer.allocate(200_000), List.of());
            builder.append(1, UTF_8.encode(key), null, List.of());
            builder.append(1, null, ByteBuffer.allocate(200_000), List.of());
            ByteBuffer batch = builder.build(Head.DEFAULT.withCompression(Compression.of(Codec.GZIP)));
            RecordTraits.Source traits = reader.of(new Batch().wrap(batch), records);

            long ofLarge = traits.from(0).key();
            assertNotEquals(RecordTraits.NO_KEY, ofLarge);
            assertEquals(ofLarge, traits.from(1).key());
            assertEquals(RecordTraits.NO_KEY, traits.from(2).key());
        }
    }

    @Test
    void whatIsNoTimeOrLacksItsZoneIsNotGuessedAt() {
        for (String each : List.of("", "tomorrow", "2026-01-01T00:00:00", "-5", "9".repeat(30),
                "+999999999-01-01T00:00:00Z")) {
            assertEquals(OptionalLong.empty(), TraitsReader.time(UTF_8.encode(each)), each);
        }
    }
}
