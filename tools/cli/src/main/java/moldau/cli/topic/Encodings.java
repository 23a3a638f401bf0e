package moldau.cli.topic;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import moldau.base.Printable;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.RegistryOption;
import moldau.cli.terminal.Terminal;
import moldau.client.Event;
import moldau.records.input.InputProblems;
import moldau.records.key.KeyForm;
import moldau.records.value.InputValues;
import moldau.records.value.PackedJson;
import moldau.records.value.RecordEncoder;
import moldau.registry.rest.RegistryClient;
import moldau.wire.batch.Header;
import moldau.wire.batch.SchemaMark;

/// The serializers that `moldau produce` applies to JSON keys and values.
///
/// @param key null to send keys unchanged
/// @param value null to send values unchanged
/// @param ofTopicsKeys gives the serializer for keys if `key` is null; it gives null to send them unchanged
record Encodings(RecordEncoder key, RecordEncoder value, Supplier<RecordEncoder> ofTopicsKeys) {
    Encodings(RecordEncoder key, RecordEncoder value) {
        this(key, value, () -> null);
    }

    static Grammar addTo(Grammar grammar) {
        return RegistryOption.addTo(grammar
                .flag("--encode", "read values as JSON, and serialize them with the latest schema of TOPIC-value,"
                        + " and keys as the topic's keys are")
                .value("--schema", "subject[@version]", "like --encode, but only for values, with this subject or id")
                .value("--key-schema", "subject[@version]", "like --schema, but for keys; none sends them as text")
                .value("--message", "name",
                        "the Protobuf message type of the values (default: the first in the schema)")
                .choice("--pack", "cbor|msgpack", "read values as JSON, and write them in this format"));
    }

    /// Asks the registry for the schemas, if any are named.
    static Encodings of(Terminal terminal, Arguments given, ClusterClients cluster, String topic) {
        given.exclude("--encode", "--schema", "--pack");
        String ofKeys = given.get("--key-schema", null);
        String key = KeySchemaChoice.NONE.equals(ofKeys) ? null : ofKeys;
        String value = given.has("--encode") ? SchemaMark.VALUE.subject(topic) : given.get("--schema", null);
        if (value == null) given.require("--message", "--encode");
        RecordEncoder packed = !given.has("--pack") ? null
                : given.get("--pack", "").equals("cbor") ? PackedJson.cbor() : PackedJson.messagePack();
        if (key == null && value == null) given.require(RegistryOption.NAME, "--encode");
        // Plain records mostly need no registry, so it is opened for them only if their topic's keys name a schema.
        RegistryClient opened = key == null && value == null ? null : RegistryOption.open(terminal, given, cluster);
        Supplier<RegistryClient> registry =
                () -> opened != null ? opened : RegistryOption.open(terminal, given, cluster);
        var times = new InputValues(ImportArguments.unit(given), ImportArguments.zone(given), true);
        Function<String, RecordEncoder> ofSchema = schema -> RecordEncoder.of(registry.get(), schema, null, times);
        return new Encodings(key == null ? null : ofSchema.apply(key),
                value == null ? packed : RecordEncoder.of(registry.get(), value, given.get("--message", null), times),
                ofKeys != null ? () -> null : new KeySchemaChoice(
                        terminal, () -> KeyForm.of(cluster.admin(), registry, topic, given.has("--encode")), ofSchema));
    }

    /// Serializes a record's key and value. A null key or value stays null.
    Event apply(Event event, long line) {
        return apply(event, null, line);
    }

    /// @param typed is serialized in the place of the event's value, unless it is null
    Event apply(Event event, Object typed, long line) {
        RecordEncoder ofKey = key != null || !isText(event.key()) ? key : ofTopicsKeys.get();
        if (ofKey == null && value == null) return event;
        return new Event(event.topic(), event.partition(), event.timestampMs(),
                encoded(ofKey, event.key(), null, line, "key"), encoded(value, event.value(), typed, line, "value"),
                kept(event.headers(), ofKey));
    }

    private List<Header> kept(List<Header> headers, RecordEncoder ofKey) {
        return headers.isEmpty() ? headers : headers.stream().filter(each -> stays(each, ofKey)).toList();
    }

    /// A key that begins with a zero byte is serialized already.
    private static boolean isText(byte[] key) {
        return key != null && (key.length == 0 || key[0] != 0);
    }

    /// A record that `moldau consume` printed may have a header that names its former schema. With that header, no
    /// reader could decode what is written now.
    private boolean stays(Header header, RecordEncoder ofKey) {
        return !(ofKey != null && SchemaMark.KEY.isNamedBy(header))
                && !(value != null && SchemaMark.VALUE.isNamedBy(header));
    }

    private static byte[] encoded(RecordEncoder encoder, byte[] text, Object typed, long line, String part) {
        if (encoder == null || text == null && typed == null) return text;
        try {
            return typed != null ? encoder.encodeValue(typed) : encoder.encode(text);
        } catch (IllegalArgumentException e) {
            throw InputProblems.of("line " + line + ", the " + part + ": " + Printable.escape(e.getMessage()));
        }
    }
}
