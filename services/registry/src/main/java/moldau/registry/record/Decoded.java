package moldau.registry.record;

import moldau.registry.rule.RegistryError;

/// The result of decoding a key or a value that is not plain text.
public sealed interface Decoded {
    /// @param text JSON, or the string that a schema of one string stands for
    /// @param format `AVRO`, `JSON`, `PROTOBUF`, `CBOR`, `MSGPACK`, or the name of the [ReadAs] that was chosen
    /// @param id of its schema; 0 for none, and if the record names a GUID
    /// @param isStructure whether it is an object or a list
    /// @param searched what conditions look at: the text without the names of the branches of Avro's unions
    /// @param evolved the same value by the reader's schema; null if that was not asked for, or is the writer's
    /// @param tree the value from which the text was written; null without a schema, as is `plan`
    record Text(String text, String format, int id, boolean isStructure, String searched, Text evolved, Object tree,
            ReadingPlan plan) implements Decoded {
        public Text(String text, String format, int id, boolean isStructure) {
            this(text, format, id, isStructure, text, null, null, null);
        }

        /// The value in which fields are looked up.
        public Text forFields() {
            return evolved == null ? this : evolved;
        }
    }

    /// The bytes name an unknown schema or do not match their schema, which arbitrary binary data may do by chance. Or
    /// they are not in the format that the user has chosen.
    record Undecodable(String why) implements Decoded {}

    /// The registry is unavailable, or refuses this user the schema.
    record Unanswered(RegistryError why) implements Decoded {}
}
