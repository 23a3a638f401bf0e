package moldau.tables.rows;

import moldau.base.Printable;
import moldau.records.json.PlainJson;

/// A record does not fit its columns. It becomes a row with its bytes and this message.
final class Misfit extends RuntimeException {
    private static final long serialVersionUID = 1;

    Misfit(String message) {
        super(message, null, false, false);
    }

    static Misfit of(String path, String expected, Object value) {
        return new Misfit(path + " must be " + expected + ", but is " + Printable.of(PlainJson.write(value)));
    }
}
