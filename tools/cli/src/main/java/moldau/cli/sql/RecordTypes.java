package moldau.cli.sql;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import moldau.registry.format.DataType;
import moldau.registry.format.ParsedSchema;
import moldau.registry.record.LatestSchemas;
import moldau.registry.record.RecordDecoder;

/// Finds the types that schemas declare for a topic's records, and applies the latest schema's types to the topic's
/// columns. Thread-safe.
final class RecordTypes {
    /// The size at which the type cache is cleared. A topic rarely has more schema versions and Protobuf messages.
    private static final int KEPT_MAX = 1_000;

    /// @param reader null unless the value was given the names and defaults of a later version
    /// @param message of Protobuf; null for other formats
    private record Source(ParsedSchema writer, ParsedSchema reader, String message) {}

    final LatestSchemas latest;
    private final String topic;
    private final TopicColumns columns;
    private final Map<Source, DataType> types = new ConcurrentHashMap<>();

    RecordTypes(String topic, TopicColumns columns, LatestSchemas latest) {
        this.topic = topic;
        this.columns = columns;
        this.latest = latest;
    }

    /// The type of the value that a decoder has just read.
    DataType ofLast(RecordDecoder decoder) {
        if (decoder.lastSchema() == null) return DataType.Simple.ANY;
        if (types.size() > KEPT_MAX) types.clear();
        var source = new Source(decoder.lastSchema(), decoder.lastReaderSchema(), decoder.lastMessage());
        return types.computeIfAbsent(source, this::declare);
    }

    private DataType declare(Source source) {
        DataType written = source.writer.type(source.message);
        DataType wanted = ofLatest(source.message);
        columns.declare(wanted);
        // A field that a later version has renamed gets no column under its former name.
        if (source.reader != null) return DataType.oneOf(List.of(wanted, written));
        columns.declare(written);
        return written;
    }

    /// Returns the type that the topic's latest schema declares.
    ///
    /// @param message the name of a Protobuf message; null for the schema's first message
    DataType ofLatest(String message) {
        ParsedSchema schema = latest.ifAvailable(topic);
        return schema == null ? DataType.Simple.ANY : schema.type(message);
    }

    /// Whether any record so far has named a schema.
    boolean hasSeenSchema() {
        return !types.isEmpty();
    }
}
