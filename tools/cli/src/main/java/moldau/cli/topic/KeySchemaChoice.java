package moldau.cli.topic;

import java.util.function.Consumer;
import java.util.function.Supplier;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.key.KeyForm;
import moldau.records.value.InputValues;
import moldau.records.value.RecordEncoder;
import moldau.registry.rest.RegistryClient;
import moldau.wire.batch.SchemaMark;

/// Finds the schema of a topic's keys, for a `moldau produce` that serializes values and names no `--key-schema`. As
/// text, such a key would go to another partition, replace nothing in a compacted topic, and fail its deserializer.
final class KeySchemaChoice {
    private final Supplier<ClusterAdmin> admin;
    private final RegistryClient registry;
    private final String topic;
    private final Consumer<String> notices;

    KeySchemaChoice(Supplier<ClusterAdmin> admin, RegistryClient registry, String topic, Consumer<String> notices) {
        this.admin = admin;
        this.registry = registry;
        this.topic = topic;
        this.notices = notices;
    }

    /// Returns a supplier that looks the schema up when the first key needs it, and gives null to send keys as text.
    ///
    /// @param appliesSchemas false if the user names each schema, and so only gets a warning
    Supplier<RecordEncoder> encoder(boolean appliesSchemas, InputValues times) {
        return new Supplier<>() {
            private boolean hasChosen;
            private RecordEncoder chosen;

            @Override
            public RecordEncoder get() {
                if (!hasChosen) chosen = choose(appliesSchemas, times);
                hasChosen = true;
                return chosen;
            }
        };
    }

    private RecordEncoder choose(boolean appliesSchemas, InputValues times) {
        String subject = SchemaMark.KEY.subject(topic);
        KeyForm form = KeyForm.of(admin.get(), registry, topic);
        String schema = form instanceof KeyForm.AsStored(int id) ? Integer.toString(id) : subject;
        if (form instanceof KeyForm.Text(String why)) {
            if (why == null) return null;
            notices.accept("keys are sent as text, because " + why + "; to serialize them, add --key-schema " + schema);
            return null;
        }
        if (!appliesSchemas) {
            notices.accept("keys are sent as text, although those of " + topic + " have a schema; to serialize them,"
                    + " add --key-schema " + schema);
            return null;
        }
        notices.accept(switch (form) {
            case KeyForm.AsStored _ ->
                    "keys are serialized with the schema " + schema + ", as those in " + topic + " are";
            case KeyForm.First _ -> "keys are serialized with the schema " + schema;
            default -> KeyForm.presumption(topic) + "; --key-schema names their schema, and --schema "
                    + SchemaMark.VALUE.subject(topic) + " in the place of --encode sends them as text";
        });
        return RecordEncoder.of(registry, schema, null, times);
    }
}
