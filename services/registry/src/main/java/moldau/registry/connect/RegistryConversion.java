package moldau.registry.connect;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import moldau.base.Printable;
import moldau.client.Received;
import moldau.records.format.DataType;
import moldau.records.format.Declaration;
import moldau.records.format.JsonSpelling;
import moldau.records.format.NamedBranch;
import moldau.records.format.NamedRecord;
import moldau.records.format.ParsedSchema;
import moldau.records.json.MemoryMeter;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaType;
import moldau.records.subject.SubjectVersion;
import moldau.records.value.Decoded;
import moldau.records.value.ReadAs;
import moldau.records.value.RecordDecoder;
import moldau.registry.rest.RegistryClient;
import moldau.wire.batch.Header;
import moldau.wire.batch.SchemaMark;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.storage.Converter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a [RegistryConverter] does. A sink gets Avro, Protobuf and JSON Schema with the types of each record's schema.
/// A source's records are written as Avro, unless their subject has a schema of another format.
public final class RegistryConversion implements Converter {
    private static final Logger LOG = LoggerFactory.getLogger(RegistryConversion.class);
    /// The caches of converted schemas are cleared when they reach this size.
    private static final int SCHEMAS_MAX = 1_000;

    /// @param record the name of the Protobuf message or the Avro record; otherwise null
    private record Read(String topic, ParsedSchema schema, String record) {}

    /// @param schema null for data without one
    private record Written(String topic, Schema schema) {}

    private final Map<Read, SinkType> sinkTypes = new HashMap<>();
    private final Map<String, OptionalDefaults> defaults = new HashMap<>();
    private final Map<Written, SourceVersions.Target> targets = new HashMap<>();
    private ConverterSettings settings;
    private SchemaMark part;
    private RegistryClient registry;
    private RecordDecoder decoder;
    private SourceVersions versions;

    @Override
    public synchronized void configure(Map<String, ?> given, boolean isKey) {
        settings = new ConverterSettings(given, isKey);
        for (String each : settings.ignored()) {
            LOG.warn("The registry's converter has no use for the setting {}", Printable.of(settings.fullName(each)));
        }
        part = settings.part;
        registry = new RegistryClient(settings.registry());
        decoder = new RecordDecoder(registry, JsonSpelling.STORED, MemoryMeter.UNLIMITED)
                .readAs(ReadAs.SCHEMA, ReadAs.SCHEMA);
        versions = new SourceVersions(registry, settings);
    }

    @Override
    public SchemaAndValue toConnectData(String topic, byte[] bytes) {
        return toConnectData(topic, null, bytes);
    }

    @Override
    public synchronized SchemaAndValue toConnectData(String topic, Headers headers, byte[] bytes) {
        if (bytes == null) return SchemaAndValue.NULL;
        var own = new ArrayList<Header>();
        if (headers != null) headers.forEach(each -> own.add(Header.of(each.key(), each.value())));
        var record = new Received(topic, 0, 0, 0, false, bytes, bytes, own, 0);
        Decoded decoded = part == SchemaMark.KEY ? decoder.key(record) : decoder.value(record);
        if (decoded instanceof Decoded.Unanswered silence) throw failure(silence.why());
        if (decoded instanceof Decoded.Undecodable bad) {
            throw new DataException("a record for " + part.subject(topic) + " cannot be decoded: " + bad.why());
        }
        if (sinkTypes.size() >= SCHEMAS_MAX) sinkTypes.clear();
        var text = (Decoded.Text) decoded;
        Object tree = text.tree();
        if (tree == null) return SchemaAndValue.NULL;
        Object value = tree instanceof NamedBranch branch ? branch.value() : tree;
        var read = new Read(topic, text.plan().writer(),
                value instanceof NamedRecord named ? named.name() : text.plan().message());
        OptionalDefaults ofTopic = defaults.computeIfAbsent(topic, _ -> new OptionalDefaults());
        try {
            SchemaAndValue converted = converted(read, text, tree);
            if (!ofTopic.takeChange()) return converted;
            forgetTypesOf(topic);
            return converted(read, text, tree);
        } catch (RegistryError e) {
            throw failure(e);
        } finally {
            ofTopic.endRecord();
            if (ofTopic.takeChange()) forgetTypesOf(topic);
        }
    }

    private SchemaAndValue converted(Read read, Decoded.Text text, Object tree) {
        SinkType type = sinkTypes.computeIfAbsent(read, _ -> sinkType(read, text.id(), text.format()));
        return new SchemaAndValue(type.schema(), type.value(tree, part.subject(read.topic)));
    }

    private void forgetTypesOf(String topic) {
        sinkTypes.keySet().removeIf(each -> each.topic.equals(topic));
    }

    /// @param id 0 if the record names a GUID
    private SinkType sinkType(Read read, int id, String format) {
        Declaration whole = read.schema.declaration(read.record);
        if (!format.equals(SchemaType.AVRO.name())) whole = whole.required();
        // A union lists the event types of a topic, and a sink gets each event as a struct of its own type.
        if (whole.type() instanceof DataType.OneOf union) {
            for (DataType each : union.branches()) {
                if (each instanceof DataType.Fields it && it.name() != null && it.name().equals(read.record)) {
                    whole = Declaration.ofRecord(it);
                }
            }
        }
        // Sinks that write files tell versions apart by their numbers.
        SubjectVersion version = null;
        if (id != 0 && whole.type() instanceof DataType.Fields record && !SinkTypes.isFromConnect(record)) {
            String subject = settings.subject(read.topic, () -> String.valueOf(read.record));
            version = versions.lookUp(subject, registry.byId(id, subject));
        }
        return SinkTypes.of(whole, version == null ? null : version.version(), part.subject(read.topic), settings,
                defaults.get(read.topic));
    }

    @Override
    public synchronized byte[] fromConnectData(String topic, Schema schema, Object value) {
        if (value == null) return null;
        var written = new Written(topic, schema == null ? null : schema.schema());
        if (targets.size() == SCHEMAS_MAX) targets.clear();
        try {
            SourceVersions.Target target = targets.computeIfAbsent(written, _ -> versions.of(topic, written.schema));
            return SchemaMark.before(target.id(), SourceValues.encode(schema, value, target, settings));
        } catch (RegistryError e) {
            throw failure(e);
        } catch (IllegalArgumentException e) {
            // Evict the cached schema, because a version that fits may be registered before the next record.
            SourceVersions.Target tried = targets.remove(written);
            String subject = tried == null ? part.subject(topic) : tried.subject();
            throw new DataException("a record does not fit " + subject + ": " + e.getMessage(), e);
        }
    }

    private static ConnectException failure(RegistryError e) {
        String message = "the schema registry: " + e.getMessage();
        return e.status() >= 500 ? new RetriableException(message, e) : new ConnectException(message, e);
    }
}
