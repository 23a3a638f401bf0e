package moldau.cli.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import org.junit.jupiter.api.Test;

class BatchComparisonTest {
    /// @param values one for each offset from `base` on; null where compaction has removed the record
    private static Batch batch(long base, String... values) {
        var builder = new BatchBuilder().begin(base);
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null) continue;
            builder.appendAt(base + i, 1, null, StandardCharsets.UTF_8.encode(values[i]), List.of());
        }
        return new Batch().wrap(builder.build(Head.DEFAULT.withBaseOffset(base), base + values.length - 1));
    }

    private static BatchComparison compare(List<Batch> source, List<Batch> target, boolean isCompacted) {
        return BatchComparison.of(new ArrayDeque<>(source)::poll, new ArrayDeque<>(target)::poll, isCompacted);
    }

    @Test
    void namesTheFirstRecordThatDiffersOrIsMissing() {
        List<Batch> source = List.of(batch(0, "a", "b"), batch(2, "c"));

        assertEquals(3, compare(source, source, false).equal());
        assertEquals("", compare(source, source, false).difference());
        assertEquals("the record at offset 1 differs", compare(source, List.of(batch(0, "a", "x")), true).difference());
        assertEquals("the record at offset 0 exists only at the source",
                compare(source, List.of(batch(2, "c")), false).difference());
    }

    @Test
    void countsWhatOnlyOneSideHasCompacted() {
        var compared = compare(List.of(batch(0, "a", "b"), batch(2, "c")), List.of(batch(0, null, "b")), true);

        assertEquals("", compared.difference());
        assertEquals(List.of(1L, 2L), List.of(compared.equal(), compared.oneSided()));
    }

    @Test
    void findsAKeyWhoseTombstoneWasNeverCopied() {
        Batch value = keyed(0, "ann", "data");
        Batch last = keyed(2, "bob", "data");

        assertEquals(0, compare(List.of(last), List.of(value, last), true).undeleted());
        assertEquals(-1, compare(List.of(last), List.of(value, keyed(1, "ann", null), last), true).undeleted());
        Batch newer = keyed(1, "ann", "newer");
        assertEquals(-1, compare(List.of(newer), List.of(value, newer), true).undeleted());
    }

    private static Batch keyed(long offset, String key, String value) {
        var builder = new BatchBuilder().begin(offset);
        builder.append(1, key.getBytes(StandardCharsets.UTF_8),
                value == null ? null : value.getBytes(StandardCharsets.UTF_8));
        return new Batch().wrap(builder.build(Head.DEFAULT.withBaseOffset(offset)));
    }

    @Test
    void findsCorruptionBehindAnEqualChecksum() {
        Batch corrupt = batch(0, "a");
        corrupt.buffer().put(corrupt.size() - 2, (byte) 'x');

        assertEquals("the batch at offset 0 is corrupt here",
                compare(List.of(batch(0, "a")), List.of(corrupt), false).difference());
    }
}
