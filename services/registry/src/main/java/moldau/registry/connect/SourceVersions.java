package moldau.registry.connect;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import moldau.records.format.DataType;
import moldau.records.format.Declaration;
import moldau.records.format.ParsedSchema;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SchemaType;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.rest.RegistryClient;
import moldau.wire.batch.SchemaMark;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Chooses the registered schema by which a source writes its keys or values.
///
/// A schema's id is part of a key's bytes, which decide its partition and what compaction takes for the same key. So a
/// key stays with the version that another converter has registered for it, whatever that converter has noted there.
final class SourceVersions {
    private static final Logger LOG = LoggerFactory.getLogger(SourceVersions.class);
    private static final String AVRO = SchemaType.AVRO.name();

    record Target(String subject, int id, ParsedSchema schema, Declaration declaration, SchemaType format,
            JsonKeySpelling keys) {}

    private final RegistryClient registry;
    private final ConverterSettings settings;

    SourceVersions(RegistryClient registry, ConverterSettings settings) {
        this.registry = registry;
        this.settings = settings;
    }

    /// @param schema null for data without one
    Target of(String topic, Schema schema) {
        String subject = settings.subject(topic, () ->
                schema != null && declared(avro(schema)).type() instanceof DataType.Fields it ? it.name() : null);
        if (settings.schemaId() >= 0) {
            return target(topic, subject, settings.schemaId(), registry.byId(settings.schemaId(), subject));
        }
        SubjectVersion version = unlessMissing(() -> registry.version(subject, RegistryClient.LATEST));
        boolean isAvro = version == null || version.definition().type().equals(AVRO);
        if (isAvro && schema != null && !settings.usesLatest()) {
            version = settings.part == SchemaMark.KEY ? ofKey(topic, subject, schema, version)
                    : ofValue(subject, schema, version);
        }
        if (version == null) {
            throw new DataException("the subject " + subject + " has no schema, and "
                    + (schema == null ? "the connector gives none" : ConverterSettings.USE_LATEST + " registers none")
                    + "; register one with moldau schema add");
        }
        // With a registry's URL, the worker's admin clients may have no credentials, so they are asked only for cause.
        if (subject.equals(SchemaMark.KEY.subject(topic)) && (settings.usesOwnRegistry() || version.version() > 1)) {
            requireStoredId(topic, version.id());
        }
        return target(topic, subject, version.id(), version.definition());
    }

    /// Finds keys of another converter, and a version that somebody else has registered.
    private void requireStoredId(String topic, int id) {
        List<byte[]> stored = WorkersCluster.newestKeys(topic);
        if (stored == null || stored.isEmpty()) return;
        if (stored.stream().anyMatch(each -> SchemaMark.KEY.read(ByteBuffer.wrap(each), List.of()) == id)) return;
        if (mustKeepKeys(topic)) throw changedKeys(topic, "its keys were not written by the schema " + id);
    }

    private boolean mustKeepKeys(String topic) {
        return !settings.allowsChangedKeys() && WorkersCluster.mayBeCompacted(topic);
    }

    private ConnectException changedKeys(String topic, String why) {
        return new ConnectException("a row of " + topic + " could get a second key, because " + why + ". If the topic"
                + " is compacted, its old value then stays for ever. Write to a new topic, or set "
                + settings.fullName(ConverterSettings.ALLOW_CHANGED_KEYS) + "=true");
    }

    private Target target(String topic, String subject, int id, SchemaDefinition definition) {
        ParsedSchema parsed = registry.parse(definition.forWriting(), SubjectNames.context(subject));
        Declaration declared = parsed.declaration(null);
        SchemaType format = SchemaType.valueOf(definition.type());
        boolean isOpen = settings.part == SchemaMark.KEY && format == SchemaType.JSON
                && JsonKeySpelling.matters(declared.type(), !settings.choosesDecimals(), new HashSet<>());
        return new Target(subject, id, parsed, declared, format,
                isOpen ? spellingOfKeys(topic, declared) : JsonKeySpelling.OF_CONFLUENT);
    }

    private JsonKeySpelling spellingOfKeys(String topic, Declaration declared) {
        List<byte[]> stored = WorkersCluster.newestKeys(topic);
        if (stored != null) return JsonKeySpelling.of(stored, declared);
        if (mustKeepKeys(topic)) {
            throw changedKeys(topic, "the worker's admin clients cannot read how its keys spell decimals and nulls");
        }
        LOG.info("The keys of {} are spelled as by Confluent's converter, because none can be read", topic);
        return JsonKeySpelling.OF_CONFLUENT;
    }

    /// @param latest null if the subject has no schema
    private SubjectVersion ofKey(String topic, String subject, Schema schema, SubjectVersion latest) {
        SchemaDefinition wanted = avro(schema);
        SchemaDefinition former = formerAvro(schema);
        SubjectVersion known = Stream.of(wanted, former).map(each -> lookUp(subject, each)).filter(Objects::nonNull)
                .max(Comparator.comparing(SubjectVersion::version)).orElse(null);
        // Release 0.6.0 had no other subject for keys.
        if (known == null && latest == null) known = lookUp(settings.part.subject(topic), former);
        if (known == null && latest != null) known = withSameFields(subject, wanted);
        if (known != null) return known;
        if (latest == null) return ofValue(subject, schema, null);
        // This comes before the registration, after which a restarted task would find the schema.
        if (mustKeepKeys(topic)) throw changedKeys(topic, "the keys have other fields or types than " + subject);
        SubjectVersion added = ofValue(subject, schema, latest);
        LOG.warn("The keys of {} have other fields or types than before, and get the schema {} in {}. A row's new"
                + " key differs from its old one", topic, added.id(), subject);
        return added;
    }

    private SubjectVersion ofValue(String subject, Schema schema, SubjectVersion latest) {
        SchemaDefinition wanted = avro(schema);
        if (latest == null) return register(subject, wanted);
        SchemaDefinition former = formerAvro(schema);
        // A subject that release 0.6.0 began keeps the name of its record, and gets no union around it.
        List<Object> outline = outline(declared(latest));
        if (!outline.equals(outline(declared(wanted))) && outline.equals(outline(declared(former)))) wanted = former;
        try {
            return register(subject, wanted);
        } catch (RegistryError e) {
            if (e.status() >= 500) throw e;
            SubjectVersion alike = withSameFields(subject, wanted);
            if (alike == null) alike = lookUp(subject, former);
            if (alike != null) return alike;
            // That release also had other names for nested structs and the entries of maps.
            if (e.status() != 409 || !registry.conflicts(subject, former).isEmpty()) throw e;
            return register(subject, former);
        }
    }

    private static List<Object> outline(Declaration whole) {
        return Arrays.asList(whole.isRequired(), whole.type() instanceof DataType.Fields it ? it.name() : null);
    }

    private SubjectVersion register(String subject, SchemaDefinition definition) {
        SubjectVersion known = lookUp(subject, definition);
        if (known != null) return known;
        if (settings.registers()) return registry.register(subject, definition, settings.normalizes(), Map.of());
        throw new RegistryError(RegistryError.NO_SCHEMA, ConverterSettings.AUTO_REGISTER + " is false, and the subject "
                + subject + " lacks the connector's schema: " + definition.text());
    }

    /// Returns the newest version whose values are those of this schema, or null if there is none.
    private SubjectVersion withSameFields(String subject, SchemaDefinition wanted) {
        Declaration ours = declared(wanted);
        for (SubjectVersion each : registry.history(subject, false).reversed()) {
            if (each.definition().type().equals(AVRO) && isSame(ours.type(), declared(each).type())) return each;
        }
        return null;
    }

    private static boolean isSame(Declaration ours, Declaration theirs) {
        return (ours.isRequired() || !theirs.isRequired()) && isSame(ours.type(), theirs.type());
    }

    private static boolean isSame(DataType ours, DataType theirs) {
        return switch (ours) {
            case DataType.Logical it -> isSame(it.spelled(), theirs.spelled()) && (theirs.logical() == null
                    || it.type() == theirs.logical().type() && Objects.equals(it.scale(), theirs.logical().scale()));
            case DataType.Fields it when theirs instanceof DataType.Fields other ->
                    it.types().keySet().equals(other.types().keySet()) && it.types().keySet().stream()
                            .allMatch(name -> isSame(it.declaration(name), other.declaration(name)));
            case DataType.ListOf it when theirs instanceof DataType.ListOf other -> isSame(it.item(), other.item());
            case DataType.MapOf it when theirs instanceof DataType.MapOf other -> isSame(it.item(), other.item());
            default -> ours.equals(theirs);
        };
    }

    private SchemaDefinition avro(Schema schema) {
        return new SchemaDefinition(AVRO, SourceSchema.asAvro(schema, settings), List.of(), null, null);
    }

    private static SchemaDefinition formerAvro(Schema schema) {
        return new SchemaDefinition(AVRO, FormerSourceSchema.asAvro(schema), List.of(), null, null);
    }

    private Declaration declared(SchemaDefinition definition) {
        return registry.parse(definition, SubjectNames.USUAL_CONTEXT).declaration(null);
    }

    private Declaration declared(SubjectVersion version) {
        return registry.parse(version.definition(), version.context()).declaration(null);
    }

    /// @return null if the subject lacks the schema, or the registry does not say
    SubjectVersion lookUp(String subject, SchemaDefinition definition) {
        try {
            return registry.lookUp(subject, definition);
        } catch (RegistryError e) {
            if (e.status() >= 500) throw e;
            return null;
        }
    }

    private static SubjectVersion unlessMissing(Supplier<SubjectVersion> request) {
        try {
            return request.get();
        } catch (RegistryError e) {
            if (e.status() == RegistryError.NO_PATH) return null;
            throw e;
        }
    }
}
