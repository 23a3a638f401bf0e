package moldau.tables;

import java.util.Map;
import moldau.records.value.ReadAs;
import moldau.tables.round.LastCommit;
import moldau.tables.round.TableStop;
import moldau.tables.rows.RecordFormat;

/// How a writer reads records. A table remembers that, because no record is read twice: one start with a forgotten
/// option would leave errors or doubled keys for good.
///
/// @param registry its URL; empty for the cluster's own
record ReadingOptions(RecordFormat format, String registry) {
    private static final String KEYS = "moldau.key-as";
    private static final String VALUES = "moldau.value-options";

    Map<String, String> properties() {
        return Map.of(KEYS, format.keyAs().toString(), VALUES, values());
    }

    /// Whether the table's latest values were read in this way.
    boolean areProvenBy(Map<String, String> table) {
        return values().equals(table.get(VALUES));
    }

    /// @param stop what the table's latest read has met; null if nothing
    /// @throws TableStop if the same key would get another text than it has in the table
    void expectKeysOf(Map<String, String> table, TableStop stop) {
        String earlier = table.get(KEYS);
        if (earlier == null || earlier.equals(format.keyAs().toString())) return;
        // These two only say which of its ways `auto` has taken, for a table that has had to ask.
        boolean isAnswer = format.keyAs() == ReadAs.SCHEMA || format.keyAs() == ReadAs.BYTES;
        if (isAnswer && stop != null && stop.reason() == TableStop.Cause.AMBIGUOUS_KEYS) return;
        throw new TableStop(TableStop.Cause.OTHER_TABLE, "the table's keys were read with --key-as " + earlier
                + ", so its writer needs that option");
    }

    private String values() {
        return LastCommit.digest(format.valueAs() + " " + registry + " " + format.schemaText());
    }
}
