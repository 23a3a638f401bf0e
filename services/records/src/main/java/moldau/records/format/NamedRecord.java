package moldau.records.format;

import java.util.LinkedHashMap;

/// The fields of a decoded Avro record. It knows its type's full name, which tells the branches of a union apart.
public final class NamedRecord extends LinkedHashMap<Object, Object> {
    /// The field in which users find the name. Without it, a deposit and a withdrawal that have the same fields would
    /// be the same row.
    public static final String TYPE_FIELD = "_type";
    private static final long serialVersionUID = 1;

    private final String name;

    NamedRecord(String name) {
        this.name = name;
    }

    public String name() {
        return name;
    }
}
