package moldau.broker.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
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

class TraitsReaderTest {
    private static final long NEW_YEAR_MS = 1_767_225_600_000L;

    @Test
    void aTimeInSecondsIsReportedAndZeroIsNot() {
        var reported = new ArrayList<Long>();
        try (var builder = new BatchBuilder(); var records = new Records()) {
            for (long each : List.of(0L, NEW_YEAR_MS / 1000, NEW_YEAR_MS)) {
                builder.append(0, null, new byte[0], List.of(Header.of("at", "" + each)));
            }
            var jobs = new TraitsReader(new Scheduling(0, 0, "at", false, -1), 0, reported::add)
                    .of(new Batch().wrap(builder.build(Head.DEFAULT)), records);
            for (int offset = 0; offset < 3; offset++) jobs.from(offset);
        }
        assertEquals(List.of(1L), reported);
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
        var reader = new TraitsReader(new Scheduling(0, 0, "", true, -1), NEW_YEAR_MS, _ -> {});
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
