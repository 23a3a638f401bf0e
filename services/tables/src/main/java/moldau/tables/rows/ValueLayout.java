package moldau.tables.rows;

import java.util.Map;
import moldau.client.Received;
import moldau.records.format.NamedBranch;

/// Writes the cells of the values of one schema.
@FunctionalInterface
interface ValueLayout {
    /// Returns null if it has written them, and otherwise what the record does to the whole table.
    ///
    /// @throws Misfit if no part of the value fits
    TableChange write(Object value, Received record);

    static Map<?, ?> object(Object value, String path) {
        if ((value instanceof NamedBranch branch ? branch.value() : value) instanceof Map<?, ?> fields) return fields;
        throw Misfit.of(path, "an object", value);
    }
}
