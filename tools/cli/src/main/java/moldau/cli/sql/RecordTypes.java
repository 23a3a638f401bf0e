package moldau.cli.sql;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import moldau.records.format.DataType;
import moldau.records.format.NamedRecord;
import moldau.records.format.ParsedSchema;
import moldau.records.format.SchemaType;
import moldau.records.format.SpelledDecimals;
import moldau.records.format.TypeNames;
import moldau.records.json.PlainJson;
import moldau.records.value.Decoded;
import moldau.records.value.LatestSchemas;
import moldau.records.value.RecordDecoder;

/// Finds the types that schemas declare for a topic's records, and applies the latest schema's types to the topic's
/// columns. Thread-safe.
final class RecordTypes {
    /// The size at which the type cache is cleared. A topic rarely has more schema versions and Protobuf messages.
    private static final int KEPT_MAX = 1_000;

    /// @param reader null unless the value was given the names and defaults of a later version
    /// @param message of Protobuf; null for other formats
    private record Source(ParsedSchema writer, ParsedSchema reader, String message) {}

    /// A value as the columns read it.
    ///
    /// @param tree null without a schema
    record Typed(Object tree, Supplier<String> json, DataType type) {}

    private record Known(DataType type, TypeNames names) {}

    final LatestSchemas latest;
    private final String topic;
    private final TopicColumns columns;
    private final Map<Source, Known> types = new ConcurrentHashMap<>();
    private final boolean namesAllTypes;
    /// Release 0.6.0 showed decimals as they are spelled, and added no names of types.
    private final boolean isAsIn06;
    /// The topic's types of outermost records and messages, by their names.
    private final Map<String, DataType.Fields> records = new HashMap<>();
    private volatile boolean hasAlikeRecords;
    private DataType allLatest = DataType.Simple.ANY;
    private DataType allWritten = DataType.Simple.ANY;

    /// @param namesAllTypes whether the query asks for [TypeNames#FIELD]
    RecordTypes(String topic, TopicColumns columns, LatestSchemas latest, boolean namesAllTypes,
            ScriptRelease release) {
        this.isAsIn06 = release == ScriptRelease.OF_0_6;
        this.topic = topic;
        this.columns = columns;
        this.latest = latest;
        this.namesAllTypes = namesAllTypes;
    }

    /// @param value that the decoder has just read
    Typed of(Decoded.Text value, RecordDecoder decoder) {
        if (decoder.lastSchema() == null) return new Typed(null, value::searched, DataType.Simple.ANY);
        if (types.size() > KEPT_MAX) types.clear();
        var source = new Source(decoder.lastSchema(), decoder.lastReaderSchema(), decoder.lastMessage());
        Known known = types.computeIfAbsent(source, _ -> declare(source, value));
        boolean namesWhole = namesAllTypes || hasAlikeRecords;
        Decoded.Text read = value.forFields();
        boolean addsNames = namesAllTypes || !isAsIn06 && (hasAlikeRecords || known.names.occurs());
        if (!value.isStructure() || !addsNames) {
            return new Typed(read.tree(), read::searched, known.type);
        }
        Object named = known.names.addedTo(read.tree(), namesWhole);
        return new Typed(named, () -> PlainJson.write(named), known.type);
    }

    private synchronized Known declare(Source source, Decoded.Text first) {
        DataType written = typeOf(source.writer, source.message);
        DataType ofTopic = ofLatest(source.message);
        DataType wanted = source.reader == null ? ofTopic : typeOf(source.reader, source.message);
        columns.declare(wanted);
        // The record's schema may belong to another subject than the topic's.
        if (wanted != ofTopic) columns.declare(ofTopic);
        // A field that an alias of Avro has renamed gets no column under its former name.
        if (source.reader == null || !first.format().equals(SchemaType.AVRO.name())) columns.declare(written);
        if (allWritten.branches().size() < KEPT_MAX) {
            allLatest = DataType.oneOf(List.of(allLatest, wanted));
            allWritten = DataType.oneOf(List.of(allWritten, written));
        }
        DataType type = source.reader == null ? written : DataType.Evolved.of(wanted, written);
        // The latest schema may be that of another event type.
        boolean keepsName = first.forFields().tree() instanceof NamedRecord record
                && written instanceof DataType.Fields own && own.name().equals(record.name());
        for (DataType.Fields each : TypeNames.recordsOf(keepsName ? written : type)) {
            if (records.size() == KEPT_MAX || records.putIfAbsent(each.name(), each) != null) continue;
            hasAlikeRecords |= records.values().stream().anyMatch(other -> TypeNames.areAlike(List.of(each, other)));
        }
        return new Known(type, new TypeNames(type, namesAllTypes));
    }

    /// Gives the topic's schema to records that name none.
    synchronized void assume(DataType registered) {
        allLatest = registered;
        columns.startOver(registered);
    }

    /// What the schemas that were seen so far declare together.
    synchronized DataType declared() {
        return columns.nestsJson ? DataType.Simple.ANY : DataType.Evolved.of(allLatest, allWritten);
    }

    /// Returns the type that the topic's latest schema declares.
    ///
    /// @param message the name of a Protobuf message; null for the schema's first message
    DataType ofLatest(String message) {
        ParsedSchema schema = latest.ofTopic(topic);
        return schema == null ? DataType.Simple.ANY : typeOf(schema, message);
    }

    private DataType typeOf(ParsedSchema schema, String message) {
        return isAsIn06 ? SpelledDecimals.in(schema.type(message)) : schema.type(message);
    }

    /// Whether any record so far has named a schema.
    boolean hasSeenSchema() {
        return !types.isEmpty();
    }
}
