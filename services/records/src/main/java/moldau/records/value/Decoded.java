package moldau.records.value;

import java.util.List;
import java.util.Map;
import moldau.records.format.JsonSpelling;
import moldau.records.json.FieldSelection;
import moldau.records.json.PlainJson;
import moldau.records.subject.RegistryError;

/// The result of decoding a key or a value that is not plain text.
public sealed interface Decoded {
    /// A decoded key or value. With a schema, each of its forms is read from the bytes when somebody asks for it. For
    /// one thread.
    final class Text implements Decoded {
        private final String format;
        private final int id;
        private final boolean isStructure;
        private final TypedValue typed;
        private String text;
        private String searched;
        private Object fields;
        private boolean isExportedAsMeant;
        private Object tree;

        Text(String text, String format, int id, boolean isStructure) {
            this.text = text;
            this.searched = text;
            this.format = format;
            this.id = id;
            this.isStructure = isStructure;
            this.typed = null;
        }

        /// Reads one form at once, which shows whether the bytes are corrupt.
        ///
        /// @param wanted the fields to read; null to read the text
        Text(TypedValue typed, String format, int id, JsonSpelling spelling, FieldSelection wanted) {
            this.typed = typed;
            this.format = format;
            this.id = id;
            if (typed.plan().writer().isString()) {
                text = (String) typed.tree(ReadingPlan.Form.WHOLE, FieldSelection.ALL);
                searched = text;
                isStructure = false;
            } else if (wanted != null) {
                readFields(wanted);
                isStructure = fields instanceof Map || fields instanceof List;
            } else if (spelling == JsonSpelling.STORED) {
                isStructure = tree() instanceof Map || tree instanceof List;
            } else {
                boolean isStandard = spelling == JsonSpelling.STANDARD;
                if (isStandard) text = PlainJson.write(typed.plan().stored(typed.payload(), spelling));
                isStructure = text().startsWith("{") || text.startsWith("[");
            }
        }

        /// JSON that encodes to the same bytes again, or the string that a schema of one string stands for.
        public String text() {
            if (text == null) text = typed.json(ReadingPlan.Form.WHOLE, true);
            return text;
        }

        /// What conditions look at: the text without the names of the branches of Avro's unions.
        public String searched() {
            if (searched == null) searched = typed.json(ReadingPlan.Form.WHOLE, false);
            return searched;
        }

        /// `AVRO`, `JSON`, `PROTOBUF`, `CBOR`, `MSGPACK`, or the name of the [ReadAs] that was chosen.
        public String format() {
            return format;
        }

        /// The id of its schema; 0 for none, and if the record names a GUID.
        public int id() {
            return id;
        }

        /// Whether it is an object or a list.
        public boolean isStructure() {
            return isStructure;
        }

        /// The value in [JsonSpelling#STORED]; null without a schema.
        public Object tree() {
            if (tree == null && typed != null) tree = plan().stored(typed.payload(), JsonSpelling.STORED);
            return tree;
        }

        /// Null without a schema.
        public ReadingPlan plan() {
            return typed == null ? null : typed.plan();
        }

        /// Null without a schema.
        TypedValue typed() {
            return typed;
        }

        /// The fields that were wanted, as [RecordFields] has them. The value must have a schema.
        Object fields() {
            if (fields == null) readFields(FieldSelection.ALL);
            return fields;
        }

        private void readFields(FieldSelection wanted) {
            fields = typed.fields(ReadingPlan.Form.MEANT, wanted);
            isExportedAsMeant = wanted.isAll() && plan().wasExportedAsMeant();
        }

        /// All fields as an export has them. Mostly that is the very object of [#fields].
        Object exportedFields() {
            return isExportedAsMeant ? fields : typed.fields(ReadingPlan.Form.EXPORTED, FieldSelection.ALL);
        }
    }

    /// The bytes name an unknown schema or do not match their schema, which arbitrary binary data may do by chance. Or
    /// they are not in the format that the user has chosen.
    record Undecodable(String why) implements Decoded {}

    /// The registry is unavailable, or refuses this user the schema.
    record Unanswered(RegistryError why) implements Decoded {}
}
