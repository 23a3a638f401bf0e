package moldau.registry.connect;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.base.Web;
import moldau.base.http.RouteOptions;
import moldau.base.os.OsWeb;
import moldau.registry.rest.Registry;
import moldau.registry.rest.RemoteRegistry;
import moldau.registry.rest.RestResponse;
import moldau.wire.batch.SchemaMark;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.CaseInsensitiveValidString;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;

/// The settings of a converter, under the names that Confluent's converters have.
final class ConverterSettings {
    static final String USE_LATEST = "use.latest.version";
    static final String AUTO_REGISTER = "auto.register.schemas";
    static final String SCRUB = "scrub.invalid.names";
    static final String IGNORE_UNDECLARED = "ignore.undeclared.fields";
    static final String ALLOW_CHANGED_KEYS = "allow.changed.keys";
    private static final String URL = "schema.registry.url";
    private static final String USE_ID = "use.schema.id";
    private static final String NORMALIZE = "normalize.schemas";
    private static final String METADATA = "connect.meta.data";
    private static final String KEEP_NULLS = "ignore.default.for.nullables";
    private static final String OPTIONAL_KEYS = "allow.optional.map.keys";
    private static final String DECIMALS = "decimal.format";
    private static final String BASE64 = "BASE64";
    private static final String CUT_TIMES = "cut.times.to.milliseconds";
    private static final String USER_INFO = "basic.auth.user.info";
    private static final String TOKEN = "bearer.auth.token";
    private static final String PROXY_HOST = "proxy.host";
    private static final String PROXY_PORT = "proxy.port";
    private static final String CLIENT_PREFIX = "schema.registry.";
    /// The settings that say how the registry is reached.
    private static final Pattern ROUTE = Pattern.compile("(schema\\.registry\\.)?proxy\\.(host|port)"
            + "|schema\\.registry\\.ssl\\.((trust|key)store\\.(location|password|type)|key\\.password"
            + "|truststore\\.certificates|keystore\\.(key|certificate\\.chain))");
    private static final String STRATEGY = ".subject.name.strategy";
    private static final String STRATEGIES = "io.confluent.kafka.serializers.subject.";

    private static final ConfigDef DEFINED = new ConfigDef()
            .define(URL, Type.PASSWORD, "", Importance.HIGH, "The registry; by default, the cluster's own.")
            .define(USER_INFO, Type.PASSWORD, "", Importance.MEDIUM, "USER:PASSWORD for the registry.")
            .define(TOKEN, Type.PASSWORD, "", Importance.MEDIUM, "A bearer token for the registry.")
            .define(USE_LATEST, Type.BOOLEAN, false, Importance.MEDIUM, "Whether a source uses the latest schema.")
            .define(USE_ID, Type.INT, -1, Importance.LOW, "The schema that a source uses.")
            .define(AUTO_REGISTER, Type.BOOLEAN, true, Importance.MEDIUM, "Whether a source registers its schemas.")
            .define(NORMALIZE, Type.BOOLEAN, false, Importance.LOW, "Whether new schemas are normalized.")
            .define(SCRUB, Type.BOOLEAN, false, Importance.LOW, "Whether field names are made valid for Avro.")
            .define(METADATA, Type.BOOLEAN, true, Importance.LOW, "Whether schemas get connect.* properties.")
            .define(KEEP_NULLS, Type.BOOLEAN, true, Importance.LOW, "Whether null stays null despite a default.")
            .define(OPTIONAL_KEYS, Type.BOOLEAN, false, Importance.LOW, "Whether optional keys make an Avro map.")
            .define(DECIMALS, Type.STRING, "", CaseInsensitiveValidString.in("", BASE64, "NUMERIC"), Importance.LOW,
                    "How a source writes Connect's decimals in JSON.")
            .define(CUT_TIMES, Type.BOOLEAN, false, Importance.LOW, "Whether a sink gets finer times as times.")
            .define(IGNORE_UNDECLARED, Type.BOOLEAN, false, Importance.LOW, "Whether a sink may lose fields.")
            .define(ALLOW_CHANGED_KEYS, Type.BOOLEAN, false, Importance.LOW, "Whether keys may get other bytes.");
    /// Further settings, with the values that are honoured or say what the converter does anyway.
    private static final Map<String, String> HONOURED_VALUES = Map.of(
            "converter.type", ".*",
            "schemas.enable", ".*",
            KeptNulls.REPLACE, "(?i)false",
            "basic.auth.credentials.source", "URL|USER_INFO",
            "bearer.auth.credentials.source", "STATIC_TOKEN");
    /// The settings that decide what Confluent's converters write, each with the values that say what this one writes.
    private static final Map<String, String> WRITING = Map.of(
            "rule\\.(executors|actions).*|use\\.latest\\.with\\.metadata|use\\.schema\\.guid", "",
            "(key|value)\\.subject\\.name\\.strategy",
            Pattern.quote(STRATEGIES) + "(Topic|Record|TopicRecord)NameStrategy",
            "context\\.name\\.strategy", ".*\\.NullContextNameStrategy",
            "(key|value)\\.schema\\.id\\.serializer", ".*\\.PrefixSchemaIdSerializer",
            "enhanced\\..*\\.schema\\.support|generalized\\.sum\\.type\\.support|discard\\.type\\.doc\\.default"
                    + "|int\\.for\\.enums|(optional|wrapper)\\.for\\.nullables|generate\\.struct\\.for\\.nulls"
                    + "|flatten\\.unions|json\\.indent\\.output|propagate\\.schema\\.tags", "(?i)false",
            "flatten\\.singleton\\.unions|wrapper\\.for\\.raw\\.primitives|optional\\.for\\.proto2"
                    + "|generate\\.index\\.for\\.unions|object\\.additional\\.properties", "(?i)true");

    final SchemaMark part;
    private final AbstractConfig values;
    private final String strategy;

    /// @throws ConnectException if a setting asks for other records than the converter writes
    ConverterSettings(Map<String, ?> given, boolean isKey) {
        values = new AbstractConfig(DEFINED, given, false);
        part = isKey ? SchemaMark.KEY : SchemaMark.VALUE;
        strategy = String.valueOf(given.get((isKey ? "key" : "value") + STRATEGY)).strip();
        List<String> refused = given.keySet().stream().filter(name -> valuesForWriting(name)
                .anyMatch(each -> !Objects.toString(given.get(name), "").strip().matches("|" + each)))
                .map(this::fullName).sorted().toList();
        if (refused.isEmpty()) return;
        throw new ConnectException("The registry's converter cannot write what these settings ask for: "
                + Printable.escapeMessage(String.join(", ", refused)) + ". Remove them, or use Confluent's converter");
    }

    private static Stream<String> valuesForWriting(String name) {
        return WRITING.keySet().stream().filter(name::matches).map(WRITING::get);
    }

    /// The name of a setting in a connector's file.
    String fullName(String name) {
        return part + ".converter." + name;
    }

    /// The names of the settings that have no effect. Their values may be secrets.
    List<String> ignored() {
        return values.originals().entrySet().stream().filter(each -> !isHonoured(each.getKey(), each.getValue()))
                .map(Map.Entry::getKey).sorted().toList();
    }

    private boolean isHonoured(String name, Object value) {
        if (name.equals(USER_INFO) || name.equals(TOKEN) || isOfRoute(name)) return !usesOwnRegistry();
        return DEFINED.names().contains(name) || valuesForWriting(name).findAny().isPresent()
                || HONOURED_VALUES.containsKey(name) && value.toString().strip().matches(HONOURED_VALUES.get(name));
    }

    private static boolean isOfRoute(String name) {
        return ROUTE.matcher(name).matches();
    }

    private String secret(String name) {
        return values.getPassword(name).value();
    }

    boolean usesOwnRegistry() {
        return secret(URL).isEmpty();
    }

    /// The registry of the settings. Of several URLs, the first that responds is used.
    Registry registry() {
        if (usesOwnRegistry()) return WorkersCluster.registry();
        Web.Route route = route();
        List<RemoteRegistry> all = Arrays.stream(secret(URL).split(",\\s*(?=https?://)"))
                .map(url -> remote(url, route)).toList();
        return request -> {
            RestResponse response = null;
            for (RemoteRegistry each : all) {
                response = each.ask(request);
                if (response.status() < 500) break;
            }
            return response;
        };
    }

    private Web.Route route() {
        var options = new HashMap<String, String>();
        values.originals().forEach((name, value) -> {
            if (isOfRoute(name) && value != null) options.put(name.replace(CLIENT_PREFIX, ""), value.toString());
        });
        String host = options.getOrDefault(PROXY_HOST, "").strip();
        String proxy = host.isEmpty() ? "" : host + ":" + options.getOrDefault(PROXY_PORT, "").strip();
        return new RouteOptions("the schema registry").tls(options).proxy(PROXY_HOST + " and " + PROXY_PORT, proxy)
                .read(OsWeb::file);
    }

    private RemoteRegistry remote(String url, Web.Route route) {
        if (url.contains("@")) return new RemoteRegistry(url, route);
        if (!secret(TOKEN).isEmpty()) return new RemoteRegistry(url, route, () -> secret(TOKEN));
        String user = URLEncoder.encode(secret(USER_INFO), StandardCharsets.UTF_8).replace("+", "%20");
        return new RemoteRegistry(user.isEmpty() ? url : url.replaceFirst("://", "://" + user + "@"), route);
    }

    /// @param record gives the full name of the value's record, or null if it is no record
    String subject(String topic, Supplier<String> record) {
        boolean hasTopic = strategy.equals(STRATEGIES + "TopicRecordNameStrategy");
        if (!hasTopic && !strategy.equals(STRATEGIES + "RecordNameStrategy")) return part.subject(topic);
        String name = record.get();
        if (name == null) throw new DataException(strategy + " needs structs, and " + topic + " gets other data");
        return hasTopic ? topic + "-" + name : name;
    }

    /// Negative if none is chosen.
    int schemaId() {
        return values.getInt(USE_ID);
    }

    boolean usesLatest() {
        return values.getBoolean(USE_LATEST);
    }

    boolean registers() {
        return values.getBoolean(AUTO_REGISTER);
    }

    boolean normalizes() {
        return values.getBoolean(NORMALIZE);
    }

    boolean scrubsNames() {
        return values.getBoolean(SCRUB);
    }

    boolean writesMetadata() {
        return values.getBoolean(METADATA);
    }

    boolean keepsNulls() {
        return values.getBoolean(KEEP_NULLS);
    }

    boolean allowsOptionalMapKeys() {
        return values.getBoolean(OPTIONAL_KEYS);
    }

    /// Confluent's Base64 does not fit the schema, so by default only keys have it, which must keep their bytes.
    ///
    /// @param keys how the topic's keys are spelled
    boolean writesDecimalsInBase64(JsonKeySpelling keys) {
        String format = values.getString(DECIMALS);
        return format.isEmpty() ? part == SchemaMark.KEY && keys.hasBase64() : format.equalsIgnoreCase(BASE64);
    }

    boolean choosesDecimals() {
        return !values.getString(DECIMALS).isEmpty();
    }

    boolean cutsTimes() {
        return values.getBoolean(CUT_TIMES);
    }

    boolean ignoresUndeclaredFields() {
        return values.getBoolean(IGNORE_UNDECLARED);
    }

    boolean allowsChangedKeys() {
        return values.getBoolean(ALLOW_CHANGED_KEYS);
    }
}
