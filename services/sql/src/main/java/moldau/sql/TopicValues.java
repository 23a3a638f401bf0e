package moldau.sql;

import moldau.client.Received;
import moldau.records.format.ParsedSchema;
import moldau.records.format.ValuePlan;
import moldau.records.format.ValueType;
import moldau.records.json.MemoryMeter;
import moldau.records.subject.RegistryError;
import moldau.records.value.ByteText;
import moldau.records.value.Decoded;
import moldau.records.value.LatestSchemas;
import moldau.records.value.ReadAs;
import moldau.records.value.ReadingPlan;
import moldau.records.value.RecordDecoder;
import moldau.records.value.TypedValue;

/// Decodes the keys and values of one topic for a query. A method throws an `IllegalArgumentException` if the bytes
/// cannot be decoded, and a [RegistryError] if the registry does not give their schema. For one thread.
final class TopicValues {
    final String topic;
    final boolean skipsUndecodable;
    private final RecordDecoder decoder;
    private final LatestSchemas latest;
    private boolean hasAsked;
    /// Reads plain JSON by the latest schema of the topic; null if it has none.
    private ReadingPlan ofTopic;

    TopicValues(String topic, RecordDecoder decoder, LatestSchemas latest, boolean skipsUndecodable) {
        this.topic = topic;
        this.decoder = decoder;
        this.latest = latest;
        this.skipsUndecodable = skipsUndecodable;
    }

    /// Prepares a value for reading its fields.
    TypedValue typed(Received record) {
        if (!decoder.valueAs().followsSchemas() && decoder.valueAs() != ReadAs.JSON) {
            throw new IllegalArgumentException("as " + decoder.valueAs() + ", it has no fields");
        }
        try {
            TypedValue value = decoder.typed(latest, record);
            boolean isPlain = value.plan().writer() == null && value.type() == ValueType.Simple.UNKNOWN;
            return isPlain && ofTopic() != null ? new TypedValue(ofTopic, value.payload()) : value;
        } catch (RegistryError e) {
            throw unanswered(e, record.value());
        }
    }

    /// What the latest schema of the topic declares, if there is one.
    ValueType registered() {
        return ofTopic() == null ? ValueType.Simple.UNKNOWN : new TypedValue(ofTopic, null).type();
    }

    private ReadingPlan ofTopic() {
        if (!hasAsked && decoder.valueAs().followsSchemas() && latest.ofTopic(topic) instanceof ParsedSchema schema) {
            ofTopic = new ReadingPlan(ValuePlan.of(schema, null, null), MemoryMeter.UNLIMITED);
        }
        hasAsked = true;
        return ofTopic;
    }

    /// @return the whole key as text; null if the record has none
    String key(Received record) {
        return whole(decoder.key(record), record.key(), decoder.keyAs());
    }

    /// @return the whole value as text; null for a tombstone
    String value(Received record) {
        return whole(decoder.value(record), record.value(), decoder.valueAs());
    }

    private static String whole(Decoded decoded, byte[] bytes, ReadAs choice) {
        return switch (decoded) {
            case Decoded.Text text -> text.searched();
            case Decoded.Unanswered(RegistryError why) -> throw unanswered(why, bytes);
            case Decoded.Undecodable(String why) when choice != ReadAs.AUTO -> throw new IllegalArgumentException(why);
            case null, default -> bytes == null ? null : ByteText.shown(bytes);
        };
    }

    /// A long or a UUID can begin like the id of a schema, and then the user has to say what it is.
    private static RuntimeException unanswered(RegistryError why, byte[] bytes) {
        boolean isDenied = why.status() == 401 || why.status() == 403;
        return !isDenied || bytes.length != Long.BYTES && bytes.length != 2 * Long.BYTES ? why
                : new IllegalArgumentException("it is a number or a UUID, or has a schema that you may not read");
    }
}
