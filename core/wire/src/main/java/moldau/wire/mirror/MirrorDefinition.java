package moldau.wire.mirror;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import moldau.base.Endpoint;
import moldau.base.Printable;
import moldau.wire.batch.ConditionalBatch;

/// One mirror, as the cluster-wide broker settings `moldau.mirror.NAME.*` describe it.
///
/// @param source where the other cluster is first contacted
/// @param topics a regular expression for whole topic names
/// @param copies what follows beside the topics: some of [#EXTRAS]
/// @param namesCopies whether the operator has asked for them, and they are not only the default
/// @param bytesPerSecond the limit for each broker; 0 for none
/// @param isFailback whether topics that the source once mirrored from this cluster are continued
/// @param stillMs how long the source must stand still before a promotion
/// @param version rises by one with each change of `phase`, so that the controller can refuse a late request
/// @param client the security settings for the source. Brokers never return their values.
/// @param sourceClusterId the only cluster that the mirror copies from; empty until it has met one
public record MirrorDefinition(
        String name, List<Endpoint> source, String topics, List<String> copies, boolean namesCopies,
        long bytesPerSecond, boolean isFailback, long stillMs, int version, MirrorPhase phase,
        Map<String, String> client, String sourceClusterId) {
    public static final String PREFIX = "moldau.mirror.";
    public static final String SOURCE = "source";
    public static final String TOPICS = "topics";
    public static final String COPIES = "copies";
    public static final String THROTTLE = "throttle";
    public static final String FAILBACK = "failback";
    public static final String STILL_MS = "still.ms";
    public static final String STATE = "state";
    /// Unlike the other fields, it is stored under the key `moldau.mirror.cluster-id-of-NAME`.
    public static final String SOURCE_CLUSTER_ID = "source.cluster.id";
    public static final String CLIENT = "client.";
    /// The address of the source's schema registry, which may hold a password.
    public static final String REGISTRY = CLIENT + "schema.registry.url";
    /// Present if a promotion may leave things out. It is stored among the client settings.
    public static final String ACCEPTS_LEFT_OUT = CLIENT + "accept.left.out";
    /// Present if the brokers ended the mirror because both clusters matched, which a failover does not check. It is
    /// stored among the client settings too.
    public static final String ENDED_LEVEL = CLIENT + "ended.level";
    /// The name of a file on the brokers that has all security settings for the source.
    public static final String CREDENTIALS_FILE = CLIENT + "credentials.file";

    public static final List<String> EXTRAS = List.of("groups", "acls", "quotas");
    public static final long STILL_MS_DEFAULT = 5_000;

    private static final String CLUSTER_ID_OF = "moldau.mirror.cluster-id-of-";
    private static final Set<String> SHOWN =
            Set.of(SOURCE, TOPICS, COPIES, THROTTLE, FAILBACK, STILL_MS, STATE, SOURCE_CLUSTER_ID);
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,63}");
    private static final Pattern FILE_NAME = Pattern.compile("\\w[\\w.-]{0,254}");
    /// The client settings that say nothing about the connection to the source's brokers.
    private static final Set<String> OWN = Set.of(REGISTRY, ACCEPTS_LEFT_OUT, ENDED_LEVEL, CREDENTIALS_FILE);
    private static final List<String> RESERVED = List.of("__", "_confluent", "_redpanda");
    /// ksqlDB, Debezium and Amazon's Kafka Connect are applications, although their topics have such names.
    private static final List<String> OF_APPLICATIONS =
            List.of("_confluent-ksql-", "__debezium-heartbeat", "__amazon_msk_connect_");

    public static String key(String mirror, String field) {
        return field.equals(SOURCE_CLUSTER_ID) ? CLUSTER_ID_OF + mirror : PREFIX + mirror + '.' + field;
    }

    /// Whether `key` belongs to a mirror and holds no secret.
    public static boolean isShown(String key) {
        int dot = key.indexOf('.', PREFIX.length());
        return dot < 0 ? key.startsWith(CLUSTER_ID_OF)
                : key.startsWith(PREFIX) && SHOWN.contains(key.substring(dot + 1));
    }

    /// Whether `key` belongs to a mirror and may hold a secret.
    public static boolean isSecret(String key) {
        int dot = key.indexOf('.', PREFIX.length());
        return key.startsWith(PREFIX) && dot > 0 && key.startsWith(CLIENT, dot + 1);
    }

    /// Returns a placeholder, for topics that are made writable without their mirror. No real mirror has its version,
    /// 0.
    public static MirrorDefinition standIn(String name) {
        return new MirrorDefinition(
                name, List.of(), "", List.of(), false, 0, false, 0, 0, MirrorPhase.PROMOTED, Map.of(), "");
    }

    /// Whether a topic belongs to a cluster and not to its users, so that no mirror copies it.
    public static boolean isReserved(String topic) {
        return RESERVED.stream().anyMatch(topic::startsWith) && !isOfApplication(topic);
    }

    /// Whether a topic is an application's, and not that of a cluster or a registry.
    public static boolean isOfApplication(String topic) {
        return !topic.startsWith("_") || OF_APPLICATIONS.stream().anyMatch(topic::startsWith);
    }

    /// Whether this mirror copies `topic` if [#topics] matches it.
    public boolean mayCopy(String topic) {
        return !isReserved(topic) && (registry() == null || !topic.equals(ConditionalBatch.TOPIC));
    }

    /// Returns the value of the field [#STATE].
    public static String state(int version, MirrorPhase phase) {
        return version + " " + phase;
    }

    /// Returns the state that follows this one.
    public String next(MirrorPhase next) {
        return state(version + 1, next);
    }

    /// Returns the fields of each mirror among `settings`, by the mirror's name.
    public static SortedMap<String, Map<String, String>> fields(Map<String, String> settings) {
        var all = new TreeMap<String, Map<String, String>>();
        settings.forEach((key, value) -> {
            int dot = key.indexOf('.', PREFIX.length());
            if (!key.startsWith(PREFIX) || dot < 0) return;
            all.computeIfAbsent(key.substring(PREFIX.length(), dot), _ -> new TreeMap<>())
                    .put(key.substring(dot + 1), value);
        });
        all.forEach((name, fields) -> {
            if (settings.get(key(name, SOURCE_CLUSTER_ID)) instanceof String id) fields.put(SOURCE_CLUSTER_ID, id);
        });
        return all;
    }

    /// Returns the mirrors among `settings`, without those that only another version could have accepted.
    public static SortedMap<String, MirrorDefinition> all(Map<String, String> settings) {
        var all = new TreeMap<String, MirrorDefinition>();
        fields(settings).forEach((name, fields) -> {
            try {
                all.put(name, parse(name, fields));
            } catch (IllegalArgumentException _) {
                // Its topics stay read-only, and their status says that the mirror is not defined.
            }
        });
        return all;
    }

    /// @throws IllegalArgumentException with a sentence for the user
    public static MirrorDefinition parse(String name, Map<String, String> fields) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("the name of a mirror must have 1 to 64 letters, digits, - or _");
        }
        var client = new TreeMap<String, String>();
        fields.forEach((field, value) -> {
            if (field.startsWith(CLIENT)) client.put(field.substring(CLIENT.length()), value);
            else if (!SHOWN.contains(field)) throw new IllegalArgumentException("a mirror has no setting " + field);
        });
        String[] state = fields.getOrDefault(STATE, "").split(" ");
        if (state.length != 2 || !state[0].matches("[1-9]\\d{0,8}")) {
            throw new IllegalArgumentException("the state of a mirror must be a version and a phase, as in: 1 running");
        }
        List<String> copies = words(fields.getOrDefault(COPIES, String.join(",", EXTRAS)));
        if (!EXTRAS.containsAll(copies)) {
            throw new IllegalArgumentException("a mirror can copy " + String.join(", ", EXTRAS) + ", not " + copies);
        }
        return new MirrorDefinition(name, endpoints(fields.getOrDefault(SOURCE, "")),
                fields.getOrDefault(TOPICS, ".*"), copies, fields.containsKey(COPIES), number(fields, THROTTLE, 0),
                "true".equals(fields.get(FAILBACK)), number(fields, STILL_MS, STILL_MS_DEFAULT),
                Integer.parseInt(state[0]), phase(state[1]), client, fields.getOrDefault(SOURCE_CLUSTER_ID, ""));
    }

    private static MirrorPhase phase(String text) {
        for (MirrorPhase each : MirrorPhase.values()) if (each.toString().equals(text)) return each;
        throw new IllegalArgumentException("a mirror has no phase " + text);
    }

    private static long number(Map<String, String> fields, String field, long otherwise) {
        String text = fields.get(field);
        if (text == null) return otherwise;
        if (text.matches("\\d{1,15}")) return Long.parseLong(text);
        throw new IllegalArgumentException(field + " must be a number that is not negative, not " + text);
    }

    private static List<String> words(String text) {
        return text.isBlank() ? List.of() : List.of(text.strip().toLowerCase(Locale.ROOT).split("\\s*,\\s*"));
    }

    /// @throws IllegalArgumentException unless it is a list of `HOST:PORT`
    public static List<Endpoint> endpoints(String text) {
        var all = new ArrayList<Endpoint>();
        for (String each : text.strip().split("\\s*,\\s*")) {
            int colon = each.lastIndexOf(':');
            if (colon < 1 || !each.substring(colon + 1).matches("[1-9]\\d{0,4}")) {
                throw new IllegalArgumentException("the source must be HOST:PORT, not '" + each + "'");
            }
            all.add(new Endpoint(each.substring(0, colon).replaceAll("^\\[|]$", ""),
                    Integer.parseInt(each.substring(colon + 1))));
        }
        return all;
    }

    /// @return null if schemas are not imported over HTTP
    public String registry() {
        return client.get(REGISTRY.substring(CLIENT.length()));
    }

    /// Returns the [#registry] without its user, password and query; empty if there is none that can be shown.
    public Optional<String> registryAddress() {
        return addressOf(registry());
    }

    /// As [#registryAddress], of any URL or null.
    public static Optional<String> addressOf(String registry) {
        return Optional.ofNullable(registry).map(url -> url.strip().replaceFirst("//[^/]*@", "//"))
                .filter(url -> !url.isEmpty() && !url.contains("@")).map(url -> url.replaceFirst("(?s)[?#].*", ""));
    }

    public boolean hasCredentialsFile() {
        return client.containsKey(CREDENTIALS_FILE.substring(CLIENT.length()));
    }

    /// Returns the name in [#CREDENTIALS_FILE]. Only brokers know it.
    ///
    /// @throws IllegalArgumentException if it could lead out of a directory, or if other settings compete with it
    public String credentialsFile() {
        String file = client.get(CREDENTIALS_FILE.substring(CLIENT.length()));
        if (file == null || !FILE_NAME.matcher(file).matches()) {
            throw new IllegalArgumentException("its credentials file must be a name without a directory");
        }
        for (String key : client.keySet()) {
            if (OWN.contains(CLIENT + key)) continue;
            throw new IllegalArgumentException("with a credentials file, " + key + " belongs in that file");
        }
        return file;
    }

    public MirrorDefinition withClient(Map<String, String> other) {
        return new MirrorDefinition(name, source, topics, copies, namesCopies, bytesPerSecond, isFailback, stillMs,
                version, phase, other, sourceClusterId);
    }

    public boolean acceptsLeftOut() {
        return client.containsKey(ACCEPTS_LEFT_OUT.substring(CLIENT.length()));
    }

    public boolean hasEndedLevel() {
        return client.containsKey(ENDED_LEVEL.substring(CLIENT.length()));
    }

    /// Tells an operator that another cluster answers at the source's address, and what to do.
    public String notTheSource(String expectedId, String foundId) {
        String found = Printable.escape(foundId);
        return "cluster " + found + " answers in place of the source, cluster " + Printable.escape(expectedId)
                + ". Run a failover, or accept it: moldau mirror alter " + name + " --accept-source " + found;
    }

    /// Returns the source as `bootstrap.servers` would have it.
    public String sourceText() {
        return String.join(",", source.stream().map(Endpoint::toString).toList());
    }

    /// Leaves out the client settings, which hold secrets.
    @Override
    public String toString() {
        return "mirror " + name + " (" + state(version, phase) + ")";
    }
}
