package moldau.tables.rows;

import moldau.records.format.NamedBranch;
import moldau.records.json.PlainJson;

/// Checks the decoded values of one place in a schema, and writes them as `RowFile` describes.
@FunctionalInterface
interface Cell {
    /// Returns the rest: those parts of the value that the column does not have exactly, or null if it has all.
    ///
    /// @param value not null
    /// @throws Misfit if the column cannot hold it
    Object write(Object value, RowFile out);

    /// As [#write], for a value that may be null or have the name of its union's branch. What does not fit becomes
    /// null and the rest, and gives the row an error.
    default Object writeAny(Object value, RowFile out) {
        Object plain = value instanceof NamedBranch branch && !isJson() ? branch.value() : value;
        int begun = out.begin();
        try {
            if (plain != null) return write(plain, out);
        } catch (Misfit e) {
            out.backTo(begun);
            out.noteError(e.getMessage());
        }
        out.ascii(RowFile.NULL);
        return plain;
    }

    default boolean isJson() {
        return false;
    }

    /// Holds any value, as JSON text.
    Cell JSON = new Cell() {
        @Override
        public Object write(Object value, RowFile out) {
            out.text(PlainJson.write(value));
            return null;
        }

        @Override
        public boolean isJson() {
            return true;
        }
    };
}
