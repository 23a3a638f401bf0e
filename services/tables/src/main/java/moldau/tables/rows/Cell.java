package moldau.tables.rows;

import moldau.records.format.NamedBranch;
import moldau.records.json.PlainJson;

/// Checks the decoded values of one place in a schema, and writes them as `RowFile` describes.
@FunctionalInterface
interface Cell {
    /// @param value not null
    /// @throws Misfit if the column cannot hold it
    void write(Object value, RowFile out);

    /// As [#write], for a value that may be null or have the name of its union's branch.
    default void writeAny(Object value, RowFile out) {
        Object plain = value instanceof NamedBranch branch && !isJson() ? branch.value() : value;
        if (plain == null) out.ascii("null");
        else write(plain, out);
    }

    default boolean isJson() {
        return false;
    }

    /// Holds any value, as JSON text.
    Cell JSON = new Cell() {
        @Override
        public void write(Object value, RowFile out) {
            out.text(PlainJson.write(value));
        }

        @Override
        public boolean isJson() {
            return true;
        }
    };
}
