package moldau.records.format;

import java.util.LinkedHashMap;

/// The fields of a decoded Avro record. It knows its type's full name, which tells the branches of a union apart.
public final class NamedRecord extends LinkedHashMap<Object, Object> {
    private static final long serialVersionUID = 1;

    private final String name;

    NamedRecord(String name) {
        this.name = name;
    }

    public String name() {
        return name;
    }
}
