package moldau.tables.rows;

import moldau.base.Printable;
import moldau.records.json.PlainJson;

/// A value does not fit its column, or a record none of them. Its row gets the record's bytes and this message.
final class Misfit extends RuntimeException {
    private static final long serialVersionUID = 1;

    Misfit(String message) {
        super(message, null, false, false);
    }

    static Misfit of(String path, String expected, Object value) {
        return new Misfit(path + " must be " + expected + ", but is " + Printable.of(PlainJson.write(value)));
    }
}
