package moldau.records.value;

import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import moldau.records.format.DataType;
import moldau.records.format.Evolution;
import moldau.records.format.JsonSpelling;
import moldau.records.format.ParsedSchema;
import moldau.records.format.TypeNames;
import moldau.records.json.FieldSelection;
import moldau.records.json.MemoryMeter;

/// How the values of one schema are read. A decoder makes it once for each schema and Protobuf message, so whatever
/// depends only on the schemas belongs here. For one thread.
public final class ReadingPlan {
    private final ParsedSchema writer;
    private final ParsedSchema reader;
    private final String message;
    /// Null if the values stay as they are.
    private final Evolution evolution;
    private final MemoryMeter meter;
    private final Function<ByteBuffer, Object> whole;
    /// The decoder for `selected`. A query or a search asks for the same fields of every record.
    private Function<ByteBuffer, Object> partial;
    private FieldSelection selected;
    private DataType type;
    private TypeNames typeNames;

    /// @param latest null to read by the writer's schema
    /// @param message of Protobuf; null for other formats
    ReadingPlan(ParsedSchema writer, ParsedSchema latest, String message, JsonSpelling spelling, MemoryMeter meter) {
        this.meter = meter;
        this.whole = writer.decoder(FieldSelection.ALL, spelling, meter);
        this.writer = writer;
        this.message = message;
        this.evolution = latest == null ? null : unlessTooDeep(() -> latest.evolutionFrom(writer, message, meter));
        this.reader = evolution == null ? null : latest;
    }

    /// A schema may chain thousands of types, although its values are shallow. Those are then read as written.
    private static <T> T unlessTooDeep(Supplier<T> work) {
        try {
            return work.get();
        } catch (StackOverflowError _) {
            return null;
        }
    }

    /// Decodes a value as it was written, with all that [#evolved] needs to give the wanted fields.
    Object decode(ByteBuffer payload, FieldSelection wanted) {
        if (wanted.isAll()) return whole.apply(payload);
        if (wanted != selected) {
            FieldSelection written = evolution == null ? wanted : evolution.withSources(wanted);
            partial = writer.decoder(written, JsonSpelling.PLAIN, meter);
            selected = wanted;
        }
        return partial.apply(payload);
    }

    public ParsedSchema writer() {
        return writer;
    }

    public String message() {
        return message;
    }

    /// The later schema by which the values are read; null if there is none.
    ParsedSchema reader() {
        return reader;
    }

    /// Returns the value by the reader's schema, which is the same object if nothing changes.
    Object evolved(Object value) {
        return evolution == null ? value : evolution.apply(value);
    }

    /// The type of the evolved values.
    DataType type() {
        if (type == null) {
            type = Objects.requireNonNullElse(unlessTooDeep(() -> reader == null ? writer.type(message)
                    : DataType.Evolved.of(reader.type(message), writer.type(message))), DataType.Simple.ANY);
        }
        return type;
    }

    /// See [TypeNames].
    Object withTypeNames(Object value) {
        if (typeNames == null) typeNames = unlessTooDeep(() -> new TypeNames(type(), true));
        return typeNames == null ? value : typeNames.addedTo(value, true);
    }
}
