package moldau.history;

import static moldau.history.Measure.BEHIND_MS;
import static moldau.history.Measure.BYTES_IN;
import static moldau.history.Measure.BYTES_OUT;
import static moldau.history.Measure.DISK_FREE;
import static moldau.history.Measure.LAG;
import static moldau.history.Measure.MISSING;
import static moldau.history.Measure.READ_MS;
import static moldau.history.Measure.RECORDS_IN;
import static moldau.history.Measure.RECORDS_READ;
import static moldau.history.Measure.SIZE;
import static moldau.history.Measure.WRITE_MS;

import java.util.List;

/// The node, a topic or a group, as something that has a history.
public record Measured(Kind kind, String name) {
    public static final Measured NODE = new Measured(Kind.NODE, "");

    /// The order of the kinds and of their measures is part of the file format. Changing it needs a new
    /// [HistoryBlock#FORMAT].
    public enum Kind {
        NODE(RECORDS_IN, BYTES_IN, BYTES_OUT, WRITE_MS, READ_MS, SIZE, DISK_FREE, MISSING, BEHIND_MS),
        TOPIC(RECORDS_IN, BYTES_IN, BYTES_OUT, SIZE),
        GROUP(LAG, BEHIND_MS, RECORDS_READ);

        private final List<Measure> measures;

        Kind(Measure... measures) {
            this.measures = List.of(measures);
        }

        public List<Measure> measures() {
            return measures;
        }
    }

    public static Measured topic(String name) {
        return new Measured(Kind.TOPIC, name);
    }

    public static Measured group(String name) {
        return new Measured(Kind.GROUP, name);
    }
}
