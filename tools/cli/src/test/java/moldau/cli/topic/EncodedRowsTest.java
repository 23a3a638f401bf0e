package moldau.cli.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjLongConsumer;
import moldau.cli.topic.RecordImport.Input;
import moldau.cli.topic.RecordImport.Row;
import moldau.client.Event;
import moldau.wire.batch.Header;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncodedRowsTest {
    @TempDir
    Path folder;

    /// Rows of about 100 bytes, with every part that a record can have or lack.
    private static final class Counted implements Input {
        private final int rows;
        private int readings;

        Counted(int rows) {
            this.rows = rows;
        }

        @Override
        public String name() {
            return "rows";
        }

        @Override
        public String reading() {
            return null;
        }

        @Override
        public void forEach(ObjLongConsumer<Row> taker) {
            readings++;
            for (int i = 0; i < rows; i++) {
                List<Header> headers = List.of(Header.of("é", "" + rows), Header.of("none", (byte[]) null));
                var event = new Event("t", i % 3 - 1, i % 2 == 0 ? Event.NOW : 1_772_618_400_000L + i,
                        i % 5 == 0 ? null : new byte[] {(byte) i}, i % 7 == 0 ? null : new byte[i % 200],
                        i % 4 == 0 ? headers : List.of());
                taker.accept(new Row(() -> event, event), 2L * i);
            }
        }
    }

    private static List<String> rows(Input input) {
        var all = new ArrayList<String>();
        input.forEach((row, line) -> {
            Event event = row.encoded();
            all.add(List.of(line, event.topic(), event.partition(), event.timestampMs(), event.headers())
                    + Arrays.toString(event.key()) + Arrays.hashCode(event.value()));
        });
        return all;
    }

    /// Reads all inputs as an import does, and returns how often each has had to make its rows.
    private static List<Integer> readings(EncodedRows kept, Integer... sizes) {
        try (kept) {
            List<Counted> made = Arrays.stream(sizes).map(Counted::new).toList();
            List<Input> inputs = made.stream().map(kept::keeping).toList();
            List<List<String>> checked = inputs.stream().map(EncodedRowsTest::rows).toList();
            assertEquals(checked, inputs.stream().map(EncodedRowsTest::rows).toList());
            return made.stream().map(each -> each.readings).toList();
        }
    }

    @Test
    void aLargeInputIsEncodedOnceAndLeavesNoFile() {
        assertEquals(List.of(1, 2, 1), readings(new EncodedRows(folder, Long.MAX_VALUE), 6_000, 10, 4_000));
        assertEquals(0, folder.toFile().list().length);
    }

    @Test
    void withoutRoomItIsEncodedAgain() {
        assertEquals(List.of(1, 2), readings(new EncodedRows(folder, 1 << 20), 4_000, 10_000));
        assertEquals(List.of(2), readings(new EncodedRows(folder.resolve("missing"), Long.MAX_VALUE), 4_000));
    }
}
