package moldau.registry.connect;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.Received;
import moldau.registry.format.DataType;
import moldau.registry.format.ParsedSchema;
import moldau.registry.format.SchemaType;
import moldau.registry.record.Decoded;
import moldau.registry.record.ReadAs;
import moldau.registry.record.RecordDecoder;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RemoteRegistry;
import moldau.registry.rule.RegistryError;
import moldau.registry.store.SchemaDefinition;
import moldau.registry.store.SubjectVersion;
import moldau.wire.batch.Header;
import moldau.wire.batch.SchemaMark;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.storage.Converter;

/// What a [RegistryConverter] does. A sink gets Avro, Protobuf and JSON Schema with the types of each record's schema.
/// A source's records are written as Avro, unless their subject has a schema of another format.
public final class RegistryConversion implements Converter {
    private static final String URL = "schema.registry.url";
    private static final String USE_LATEST = "use.latest.version";
    private static final String CUT_TIMES = "cut.times.to.milliseconds";
    private static final ConfigDef SETTINGS = new ConfigDef()
            .define(URL, Type.PASSWORD, "", Importance.HIGH, "The registry; by default, the cluster's own.")
            .define(USE_LATEST, Type.BOOLEAN, false, Importance.MEDIUM, "Whether a source registers no schemas.")
            .define(CUT_TIMES, Type.BOOLEAN, false, Importance.LOW, "Whether a sink gets finer times as times.");
    /// The caches of converted schemas are cleared when they reach this size.
    private static final int SCHEMAS_MAX = 1_000;

    /// @param message the Protobuf message's name; null for other formats
    private record Read(ParsedSchema schema, String message) {}

    /// @param schema null for data without one
    private record Written(String subject, Schema schema) {}

    private record Target(int id, ParsedSchema schema, DataType type, SchemaType format) {}

    private final Map<Read, SinkType> sinkTypes = new HashMap<>();
    private final Map<Written, Target> targets = new HashMap<>();
    private AbstractConfig settings;
    private SchemaMark part;
    private RegistryClient registry;
    private RecordDecoder decoder;
    private Object decodedValue;

    @Override
    public synchronized void configure(Map<String, ?> given, boolean isKey) {
        settings = new AbstractConfig(SETTINGS, given, false);
        part = isKey ? SchemaMark.KEY : SchemaMark.VALUE;
        String url = settings.getPassword(URL).value();
        registry = new RegistryClient(url.isEmpty() ? WorkersRegistry.shared() : new RemoteRegistry(url));
        decoder = new RecordDecoder(registry).readAs(ReadAs.SCHEMA, ReadAs.SCHEMA)
                .watchedBy(value -> decodedValue = value);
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
        if (sinkTypes.size() == SCHEMAS_MAX) sinkTypes.clear();
        SinkType type = sinkTypes.computeIfAbsent(new Read(decoder.lastSchema(), decoder.lastMessage()),
                read -> SinkTypes.of(read.schema.type(read.message), settings.getBoolean(CUT_TIMES)));
        return decodedValue == null ? SchemaAndValue.NULL
                : new SchemaAndValue(type.schema(), type.value(decodedValue, part.subject(topic)));
    }

    @Override
    public synchronized byte[] fromConnectData(String topic, Schema schema, Object value) {
        if (value == null) return null;
        var written = new Written(part.subject(topic), schema == null ? null : schema.schema());
        if (targets.size() == SCHEMAS_MAX) targets.clear();
        try {
            Target target = targets.computeIfAbsent(written, this::target);
            Object plain = new SourceValues(target.format).plain(schema, value, target.type);
            return SchemaMark.before(target.id, target.schema.encode(plain, null));
        } catch (RegistryError e) {
            throw failure(e);
        } catch (IllegalArgumentException e) {
            // Evict the cached schema, because a version that fits may be registered before the next record.
            targets.remove(written);
            throw new DataException("a record does not fit " + written.subject + ": " + e.getMessage(), e);
        }
    }

    private Target target(Written written) {
        SubjectVersion version = latest(written.subject);
        String avro = SchemaType.AVRO.name();
        boolean isAvro = version == null || version.definition().type().equals(avro);
        if (isAvro && written.schema != null && !settings.getBoolean(USE_LATEST)) {
            var definition = new SchemaDefinition(avro, SourceSchema.asAvro(written.schema), List.of(), null, null);
            version = registry.register(written.subject, definition, false, Map.of());
        }
        if (version == null) {
            throw new DataException("the subject " + written.subject + " has no schema, and "
                    + (written.schema == null ? "the connector gives none" : USE_LATEST + " registers none")
                    + "; register one with moldau schema add");
        }
        ParsedSchema parsed = registry.parse(version.definition(), version.context());
        return new Target(version.id(), parsed, parsed.type(null), SchemaType.valueOf(version.definition().type()));
    }

    /// @return null if the subject has no schema
    private SubjectVersion latest(String subject) {
        try {
            return registry.version(subject, RegistryClient.LATEST);
        } catch (RegistryError e) {
            if (e.status() == RegistryError.NO_PATH) return null;
            throw e;
        }
    }

    private static ConnectException failure(RegistryError e) {
        String message = "the schema registry: " + e.getMessage();
        return e.status() >= 500 ? new RetriableException(message, e) : new ConnectException(message, e);
    }
}
