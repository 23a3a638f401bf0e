package moldau.registry.store;

import java.util.LinkedHashMap;
import java.util.Map;
import moldau.records.json.PlainJson;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;

/// A record of `_schemas`, as Confluent's registry reads and writes it.
///
/// ```text
///   {"keytype":"SCHEMA","subject":"s","version":1,"magic":1}
///       {"subject":"s","version":1,"id":7,"schemaType":"JSON","references":[..],"schema":"..","deleted":false}
///   {"keytype":"DELETE_SUBJECT","subject":"s","magic":0}     {"subject":"s","version":3}
///   {"keytype":"CLEAR_SUBJECT","subject":"s","magic":0}      {"subject":"s"}
///   {"keytype":"CONFIG","subject":null,"magic":0}            {"compatibilityLevel":"FULL"}
///   {"keytype":"MODE","subject":"s","magic":0}               {"subject":"s","mode":"IMPORT"}
///   {"keytype":"CONTEXT","tenant":"default","context":".c","magic":0}    {"tenant":"default","context":".c"}
///   {"keytype":"NOOP","magic":0}                             null, or ours: {"highestIds":{".":7}}
/// ```
///
/// @param value null for a tombstone
/// @param timestampMs [#UNTIMED] unless it was read from the topic
public record SchemaRecord(String key, String value, long timestampMs) {
    public static final long UNTIMED = SubjectVersion.UNTIMED;

    /// The values of the field `keytype` in a record's key.
    enum KeyType { SCHEMA, DELETE_SUBJECT, CLEAR_SUBJECT, CONFIG, MODE, CONTEXT, NOOP }

    static final String HIGHEST_IDS = "highestIds";
    private static final String TENANT = "default";

    public SchemaRecord(String key, String value) {
        this(key, value, UNTIMED);
    }

    /// Whether it stores a version of a subject, and with it an id.
    boolean isVersion() {
        return value != null && is(KeyType.SCHEMA);
    }

    /// Whether it is the empty record that Confluent's registry writes to find the end of the topic.
    boolean isForeignNoop() {
        return value == null && is(KeyType.NOOP);
    }

    private boolean is(KeyType type) {
        return key.contains("\"keytype\":\"" + type + '"');
    }

    SchemaRecord untimed() {
        return new SchemaRecord(key, value);
    }

    public static SchemaRecord of(SubjectVersion version) {
        Map<String, Object> value = version.json();
        if (!version.guid().equals(version.definition().guid(version.context()))) value.put("guid", version.guid());
        value.put("deleted", version.isDeleted());
        return new SchemaRecord(versionKey(version.subject(), version.version()), PlainJson.write(value));
    }

    public static String versionKey(String subject, int version) {
        return PlainJson.write(PlainJson.object("keytype", KeyType.SCHEMA, "subject", subject, "version", version,
                "magic", 1));
    }

    /// Deletes softly all versions up to this one.
    public static SchemaRecord deletion(String subject, int version) {
        return new SchemaRecord(key(KeyType.DELETE_SUBJECT, subject),
                PlainJson.write(PlainJson.object("subject", subject, "version", version)));
    }

    public static SchemaRecord config(String scope, Map<String, Object> config) {
        Map<String, Object> value = PlainJson.object("subject", nullable(scope));
        value.putAll(config);
        return new SchemaRecord(configKey(scope), PlainJson.write(value));
    }

    public static String configKey(String scope) {
        return key(KeyType.CONFIG, scope);
    }

    public static SchemaRecord mode(String scope, String mode) {
        return new SchemaRecord(modeKey(scope),
                PlainJson.write(PlainJson.object("subject", nullable(scope), "mode", mode)));
    }

    public static String modeKey(String scope) {
        return key(KeyType.MODE, scope);
    }

    public static SchemaRecord context(String context) {
        return new SchemaRecord(contextKey(context),
                PlainJson.write(PlainJson.object("tenant", TENANT, "context", context)));
    }

    public static String contextKey(String context) {
        return PlainJson.write(PlainJson.object("keytype", KeyType.CONTEXT, "tenant", TENANT, "context", context,
                "magic", 0));
    }

    /// Keeps ids from being given again when compaction has taken the records that had them. Other registries pass
    /// over what has this key.
    public static SchemaRecord highestIds(Map<String, Integer> byContext) {
        return new SchemaRecord(PlainJson.write(PlainJson.object("keytype", KeyType.NOOP, "magic", 0)),
                PlainJson.write(Map.of(HIGHEST_IDS, byContext)));
    }

    private static String key(KeyType type, String scope) {
        var key = new LinkedHashMap<String, Object>();
        key.put("keytype", type);
        key.put("subject", nullable(scope));
        key.put("magic", 0);
        return PlainJson.write(key);
    }

    private static String nullable(String scope) {
        return scope.equals(SubjectNames.ALL) ? null : scope;
    }
}
