package moldau.records.format;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.records.json.MemoryMeter;

/// A parsed schema with all its references. Thread-safe.
///
/// Invalid input causes an `IllegalArgumentException` that says where and why.
public interface ParsedSchema {
    /// Returns the text that the registry stores.
    ///
    /// @param normalize whether to sort the elements whose order has no meaning
    String text(boolean normalize);

    /// Returns a key for comparison. Two schemas with the same references and the same key are the same schema.
    default String identity(boolean normalize) {
        return text(normalize);
    }

    /// The text to keep instead of this one, so that the sender's records fit it; null if they fit this text anyway.
    ///
    /// @param normalizes whether the request asks for normalization
    /// @param isJavaScript whether it comes from Confluent's client for JavaScript
    default String asMeantBySender(boolean normalizes, boolean isJavaScript) {
        return null;
    }

    /// Whether code that was generated from the stored schema may describe itself with this one. A lookup accepts
    /// that if no version is equal.
    ///
    /// @param stored of the same type
    default boolean isSpellingOf(ParsedSchema stored) {
        return false;
    }

    /// Returns the schema in the form that the query parameter `format` names, or null if it has no such form.
    default String formatted(String format) {
        return null;
    }

    /// Applies the checks that only new schemas must pass, so that those which another registry has accepted stay
    /// usable.
    default void checkNew() {}

    /// Why a reader of this schema does not get each value as a writer of the other one means it; empty if it does.
    ///
    /// @param writer of the same type
    List<Conflict> conflicts(ParsedSchema writer, Comparison comparison);

    /// The full name of its record or first message, or its title; null if it has none.
    String recordName();

    /// Whether its outermost record, object or messages have a field of this name.
    boolean hasField(String name);

    /// The fields of its outermost record, object or message, by name; empty if it declares none.
    ///
    /// @param message of Protobuf; null for the first
    default Map<String, FieldType> fields(String message) {
        var fields = new LinkedHashMap<String, FieldType>();
        if (type(message) instanceof DataType.Fields declared) {
            ValueType meant = ValuePlan.of(this, null, message).type();
            for (String name : declared.types().keySet()) {
                Declaration field = declared.declaration(name);
                boolean isRequired = field.isRequired() && field.defaultValue() == Declaration.NO_DEFAULT;
                fields.put(name, new FieldType(meant.field(name), isRequired, false));
            }
        }
        return fields;
    }

    /// Returns the name of the Protobuf message in a payload, or null for other formats.
    ///
    /// @param payload as for [#decode], but its position is not changed
    default String messageOf(ByteBuffer payload) {
        return null;
    }

    /// What it declares about its values, at every level. It is worked out at each call.
    ///
    /// @param message of Protobuf; null for the first
    Declaration declaration(String message);

    /// The type of [#declaration].
    default DataType type(String message) {
        return declaration(message).type();
    }

    /// Whether the whole schema is Avro's `string`, as is common for keys. Such a value is typed and shown without
    /// quotes.
    default boolean isString() {
        return false;
    }

    /// Whether a number in the place of a time counts that time's units, as in Avro.
    default boolean countsTimes() {
        return false;
    }

    /// Streams the bytes after the schema id into a sink, as they are stored. A [MeaningSink] gives them their meaning.
    /// A payload that is corrupt in a field that the sink does not want is refused all the same.
    ///
    /// @param meter is charged for the memory that a tree of the value and its JSON text would take
    void read(ByteBuffer payload, ValueSink sink, MemoryMeter meter);

    /// Decodes the same bytes into the format's own JSON, for the protocols that fix a spelling: Connect's, Confluent's
    /// REST API, and the keys of tables.
    default Object decode(ByteBuffer payload) {
        return decode(payload, JsonSpelling.STORED, MemoryMeter.UNLIMITED);
    }

    /// @param spelling not the plain one, which only a [MeaningSink] gives
    /// @param meter is charged for the memory of the decoded value and of its JSON text
    Object decode(ByteBuffer payload, JsonSpelling spelling, MemoryMeter meter);

    /// Encodes a JSON value, as the inverse of [#decode]. Times and decimals may also be given in what they mean.
    ///
    /// @param message the Protobuf message's name; null for the first
    default byte[] encode(Object value, String message) {
        return encode(value, message, JsonSpelling.PLAIN);
    }

    /// Encodes a JSON value in the given spelling. Only Avro needs to be told the spelling.
    byte[] encode(Object value, String message, JsonSpelling spelling);
}
