package moldau.cli.topic;

import java.util.function.Function;
import java.util.function.Supplier;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.terminal.Terminal;
import moldau.records.key.KeyForm;
import moldau.records.value.RecordEncoder;

/// Gives the serializer for the keys of a `moldau produce` that names no `--key-schema`, or null to send them as text.
/// It looks at the topic when the first key needs that.
final class KeySchemaChoice implements Supplier<RecordEncoder> {
    /// The value of `--key-schema` that sends keys as they are.
    static final String NONE = "none";

    private final Terminal terminal;
    private final Supplier<KeyForm> form;
    private final Function<String, RecordEncoder> encoders;
    private boolean hasChosen;
    private RecordEncoder chosen;

    /// @param encoders gives the serializer of a subject or an id
    KeySchemaChoice(Terminal terminal, Supplier<KeyForm> form, Function<String, RecordEncoder> encoders) {
        this.terminal = terminal;
        this.form = form;
        this.encoders = encoders;
    }

    @Override
    public RecordEncoder get() {
        if (!hasChosen) chosen = choose();
        hasChosen = true;
        return chosen;
    }

    private RecordEncoder choose() {
        return switch (form.get()) {
            case KeyForm.Text _ -> null;
            case KeyForm.Serialized(String schema) -> {
                terminal.err().println("% keys are serialized with the schema " + schema);
                yield encoders.apply(schema);
            }
            case KeyForm.Ambiguous(String schema, String why) ->
                    throw Failure.of(Exit.FAILED, "M-2049 AMBIGUOUS_KEY_FORM", why)
                            .hint("to serialize keys", "--key-schema " + schema)
                            .hint("to send them as text", "--key-schema " + NONE);
        };
    }
}
