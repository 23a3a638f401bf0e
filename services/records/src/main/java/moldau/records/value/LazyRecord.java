package moldau.records.value;

import moldau.client.Received;
import moldau.records.json.FieldSelection;

/// A record that is decoded only as far as a condition, and then its reader, ask for. For one thread.
public final class LazyRecord {
    /// A larger value is decoded whole at once. A match would be decoded twice, and both count against the memory
    /// that a node allows one record.
    private static final int PARTIAL_BYTES_MAX = 16 << 10;

    /// Decodes as [RecordDecoder] does, and deals with failures in the reader's way. It sees each failure once.
    public interface Parts {
        Decoded key(Received record);

        Decoded value(Received record, FieldSelection wanted);
    }

    /// What a test must have decoded, in the order of the cost.
    public enum Need { NOTHING, KEY, VALUE, BOTH }

    private final Received stored;
    private final Parts parts;
    private final RecordFields fields;
    private boolean hasKey;
    private Decoded key;
    /// What is decoded of the value; null if nothing is.
    private FieldSelection selected;
    private Decoded value;

    /// @param decoder lends its plans for JSON that names no schema, and its meter is charged for parsing that
    public LazyRecord(Received stored, Parts parts, RecordDecoder decoder) {
        this.stored = stored;
        this.parts = parts;
        this.fields = new RecordFields(stored, decoder.jsonPlans());
    }

    /// A record in which nothing is left to decode.
    public LazyRecord(RecordFields whole) {
        this.stored = whole.stored();
        this.parts = null;
        this.fields = whole;
        this.hasKey = true;
        this.selected = FieldSelection.ALL;
    }

    /// @return null if there is nothing to decode
    public Decoded key() {
        if (!hasKey) {
            key = parts.key(stored);
            hasKey = true;
            if (key instanceof Decoded.Text text) fields.setKey(text);
            if (key instanceof Decoded.Undecodable(String why) && !startsLikeJson(stored.key())) {
                fields.setUndecodable(true, why);
            }
        }
        return key;
    }

    /// @return null if there is nothing to decode
    public Decoded value() {
        decodeValue(FieldSelection.ALL);
        return value;
    }

    public RecordFields whole() {
        return with(Need.BOTH, FieldSelection.ALL);
    }

    /// Returns the record, in which only the parts that are named here may be looked at.
    public RecordFields with(Need need, FieldSelection ofValue) {
        if (need == Need.KEY || need == Need.BOTH) key();
        if (need == Need.VALUE || need == Need.BOTH) decodeValue(ofValue);
        return fields;
    }

    private void decodeValue(FieldSelection wanted) {
        if (selected == wanted || selected == FieldSelection.ALL) return;
        boolean isLarge = stored.value() != null && stored.value().length > PARTIAL_BYTES_MAX;
        boolean hasNoSchema = selected != null && !(value instanceof Decoded.Text it && it.plan() != null);
        selected = isLarge ? FieldSelection.ALL : wanted;
        // Only a value with a schema depends on the selection, and the parts must not see a failure twice.
        if (!hasNoSchema) value = parts.value(stored, selected);
        fields.setValue(value instanceof Decoded.Text text ? text : null, selected);
        if (value instanceof Decoded.Undecodable(String why) && !startsLikeJson(stored.value())) {
            fields.setUndecodable(false, why);
        }
    }

    /// A header may name an unknown schema for bytes that can still be read as JSON.
    private static boolean startsLikeJson(byte[] bytes) {
        return bytes.length > 0 && (bytes[0] == '{' || bytes[0] == '[');
    }
}
