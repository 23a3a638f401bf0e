package moldau.records.avro;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Random;
import moldau.records.format.ValueTree;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.junit.jupiter.api.Test;

class AvroTimeTest {
    private static String shown(LogicalType type, long number) {
        var tree = new ValueTree(false);
        AvroTime.of(type).push(number, tree);
        return tree.value().toString();
    }

    @Test
    void aTimestampIsReadAsDatabasesWriteItButNeedsItsOffset() {
        LogicalType millis = LogicalTypes.timestampMillis();
        for (String each : List.of("2026-03-04T10:00:00Z", "2026-03-04 11:00:00+01", "2026-03-04 11:00 +0100",
                "2026-03-04 10:00:00 UTC")) {
            assertEquals(1_772_618_400_000L, AvroTime.of(millis).number(each), each);
        }
        assertNull(AvroTime.of(millis).number("2026-03-04T10:00:00"));
        assertEquals(Long.MAX_VALUE, AvroTime.of(millis).number(shown(millis, Long.MAX_VALUE)));
    }

    @Test
    void aTimestampIsSpelledAsJavaSpellsAnInstant() {
        var random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            // The numbers have all magnitudes, and many end in zeros.
            long round = (long) Math.pow(10, random.nextInt(11));
            long number = (random.nextLong() >> random.nextInt(Long.SIZE)) / round * round;

            assertEquals(Instant.ofEpochMilli(number).toString(),
                    shown(LogicalTypes.timestampMillis(), number));
            assertEquals(Instant.EPOCH.plus(number, ChronoUnit.MICROS).toString(),
                    shown(LogicalTypes.timestampMicros(), number));
            assertEquals(Instant.EPOCH.plusNanos(number).toString(),
                    shown(LogicalTypes.timestampNanos(), number));
        }
    }
}
