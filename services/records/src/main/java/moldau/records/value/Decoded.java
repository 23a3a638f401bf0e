package moldau.records.value;

import java.util.List;
import java.util.Map;
import moldau.records.format.NamedBranch;
import moldau.records.json.PlainJson;
import moldau.records.subject.RegistryError;

/// The result of decoding a key or a value that is not plain text.
public sealed interface Decoded {
    /// A decoded key or value. With a schema, its texts are written only if somebody asks for them. For one thread.
    final class Text implements Decoded {
        private final String format;
        private final int id;
        private final boolean isStructure;
        private Object tree;
        private ReadingPlan plan;
        private Text evolved;
        private String text;
        private String searched;

        public Text(String text, String format, int id, boolean isStructure) {
            this.text = text;
            this.format = format;
            this.id = id;
            this.isStructure = isStructure;
        }

        Text(Object tree, String format, int id, ReadingPlan plan) {
            this(plan.writer().isString() ? (String) tree : null, format, id,
                    tree instanceof Map || tree instanceof List);
            this.tree = tree;
            this.plan = plan;
        }

        /// Adds the same value by the reader's schema, unless it is no different.
        void evolve() {
            Object later = plan.evolved(tree);
            if (later != tree) evolved = new Text(later, format, id, plan);
        }

        /// JSON, or the string that a schema of one string stands for.
        public String text() {
            if (text == null) text = PlainJson.write(tree);
            return text;
        }

        /// What conditions look at: the text without the names of the branches of Avro's unions.
        public String searched() {
            if (searched == null) {
                searched = NamedBranch.occursIn(tree) ? PlainJson.write(NamedBranch.unnamed(tree)) : text();
            }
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

        /// The value from which the text is written; null without a schema.
        public Object tree() {
            return tree;
        }

        /// Null without a schema.
        public ReadingPlan plan() {
            return plan;
        }

        /// The same value by the reader's schema; null if that was not asked for, or is the writer's.
        public Text evolved() {
            return evolved;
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
