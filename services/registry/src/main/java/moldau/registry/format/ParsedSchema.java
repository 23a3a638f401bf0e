package moldau.registry.format;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import moldau.registry.json.MemoryMeter;

/// A schema that its format's library has understood, with all that it refers to. For any thread.
///
/// What does not fit is an `IllegalArgumentException` that says where and why.
public interface ParsedSchema {
    /// As it is kept.
    ///
    /// @param normalize whether what may stand in any order is put into one
    String text(boolean normalize);

    /// Two schemas with the same references are one if this is equal.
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

    /// As clients ask for it by `?format=`.
    ///
    /// @return null if it has no such form
    default String formatted(String format) {
        return null;
    }

    /// What is asked of new schemas only: those that another registry has let in stay usable.
    default void checkNew() {}

    /// Why a reader of this schema cannot read all that a writer of the other one may write; empty if it can.
    ///
    /// @param writer of the same type
    List<String> whyUnreadable(ParsedSchema writer);

    /// @param isLenient whether a JSON writer is trusted to send no property that its schema does not name
    default List<String> whyUnreadable(ParsedSchema writer, boolean isLenient) {
        return whyUnreadable(writer);
    }

    /// The full name of its record or first message, or its title; null if it has none.
    String recordName();

    /// Whether its outermost record, object or messages have a field of this name.
    boolean hasField(String name);

    /// The fields of its outermost record, object or message, by name; empty if it declares none.
    ///
    /// @param message of Protobuf; null for the first
    default Map<String, FieldType> fields(String message) {
        return Map.of();
    }

    /// The message of Protobuf that a payload says it is, for [#fields]; null in other formats.
    ///
    /// @param payload as for [#decode], but its position stays
    default String messageOf(ByteBuffer payload) {
        return null;
    }

    /// The type of its values, at every level. It is worked out at each call.
    ///
    /// @param message of Protobuf; null for the first
    DataType type(String message);

    /// Gives the values of another schema the field names and defaults of this one. The result is for one thread,
    /// and takes what [#decode] gives in the plain spelling.
    ///
    /// @param meter is told what the added names and defaults take
    /// @return null if the values stay as they are
    default UnaryOperator<Object> evolutionFrom(ParsedSchema writer, MemoryMeter meter) {
        return null;
    }

    /// Whether all of it is one string of Avro, as keys often are: people write that without quotes.
    default boolean isString() {
        return false;
    }

    /// What follows the id in a key or a value, as [moldau.registry.json.PlainJson] writes it.
    default Object decode(ByteBuffer payload) {
        return decode(payload, JsonSpelling.PLAIN, MemoryMeter.UNLIMITED);
    }

    /// @param meter is told what the value takes, and its JSON as text
    Object decode(ByteBuffer payload, JsonSpelling spelling, MemoryMeter meter);

    /// The way back.
    ///
    /// @param message of Protobuf; null for the first
    byte[] encode(Object value, String message);

    /// As above. Only Avro has spellings that cannot be told apart.
    default byte[] encode(Object value, String message, JsonSpelling spelling) {
        return encode(value, message);
    }
}
