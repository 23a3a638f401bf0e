package moldau.records.condition;

import java.util.Locale;
import moldau.base.Printable;
import moldau.client.Received;
import moldau.records.value.FieldPath;
import moldau.records.value.RecordFields;

/// Counts the records in which a reader has looked for a field, but whose value or key could not be read as one that
/// has fields. For one thread.
public final class UnreadRecords {
    private long count;
    private long corruptCount;
    private Received last;
    /// The first such record, without its contents, and what is wrong with it.
    private String firstPlace;
    private String firstFlaw;
    private String lastCorruption;

    /// Counts a record if the part in which `path` names a field has no fields. Each record counts once.
    ///
    /// @return whether that part is corrupt, so that nobody knows which fields it was meant to have
    public boolean check(RecordFields record, FieldPath path) {
        RecordFields.Flaw flaw = path.flawIn(record);
        if (flaw == null) return false;
        Received stored = record.stored();
        if (stored == last) return flaw.isCorrupt();
        last = stored;
        String place = "offset " + stored.offset() + " of " + stored.topic() + "-" + stored.partition();
        // Exports and replays read the same records a second time.
        if (count == 0 || place.equals(firstPlace)) {
            count = 0;
            corruptCount = 0;
            firstPlace = place;
            firstFlaw = flaw.text();
        }
        count++;
        if (flaw.isCorrupt()) {
            corruptCount++;
            lastCorruption = "at " + place + ", " + Printable.escape(flaw.text());
        }
        return flaw.isCorrupt();
    }

    public long count() {
        return count;
    }

    /// How many of the records are not just a text or a number.
    public long corruptCount() {
        return corruptCount;
    }

    /// Where the last of the corrupt records is, and what is wrong with it; null if there is none.
    public String lastCorruption() {
        return lastCorruption;
    }

    /// Returns a clause about these records, or null if there are none.
    public String remark() {
        if (count == 0) return null;
        return String.format(Locale.ROOT, "the fields of %,d %s could not be read (%sat %s, %s)", count,
                count == 1 ? "record" : "records", count == 1 ? "" : "first ", firstPlace, Printable.of(firstFlaw));
    }
}
