package moldau.tables;

import java.util.Locale;
import moldau.tables.round.TableMode;
import moldau.tables.rows.RecordFormat;

/// A topic, and how it becomes a table.
///
/// @param mode null to keep that of an existing table, and to append to a new one
/// @param dayColumn by whose day the table is to be partitioned; null to leave that as it is
public record TableTarget(String topic, TableMode mode, RecordFormat format, String dayColumn) {
    /// The name of a topic's table, which SQL needs no quotes for.
    public static String tableOf(String topic) {
        return topic.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "_");
    }

    public String table() {
        return tableOf(topic);
    }
}
