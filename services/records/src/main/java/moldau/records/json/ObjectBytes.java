package moldau.records.json;

import java.util.List;
import java.util.function.ObjIntConsumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.util.ByteArrayBuilder;

/// Writes many objects with the same names, one after the other, as [PlainJson#writeRecord] does, in UTF-8. One
/// generator serves them all, and each name is escaped once.
public final class ObjectBytes implements ObjIntConsumer<Object> {
    private final SerializedString[] names;
    private final ByteArrayBuilder bytes = new ByteArrayBuilder();
    private final JsonGenerator json = PlainJson.OF_RECORDS.rebuild().rootValueSeparator("").build()
            .createGenerator(ObjectWriteContext.empty(), bytes);

    public ObjectBytes(List<String> names) {
        this.names = names.stream().map(SerializedString::new).toArray(SerializedString[]::new);
    }

    public void begin() {
        json.writeStartObject();
    }

    /// Adds the field that has the name of this index.
    @Override
    public void accept(Object value, int index) {
        json.writeName(names[index]);
        if (value instanceof String text) json.writeString(text);
        else PlainJson.write(json, value);
    }

    public byte[] end() {
        json.writeEndObject();
        json.flush();
        byte[] object = bytes.toByteArray();
        bytes.reset();
        return object;
    }
}
