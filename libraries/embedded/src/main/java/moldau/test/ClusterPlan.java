package moldau.test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.base.Endpoint;
import moldau.base.settings.Setting;
import moldau.broker.config.AccessSettings;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.QuorumSettings;
import moldau.wire.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ids, ports and directories of the nodes that a test asks for, and the settings of each.
final class ClusterPlan {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterPlan.class);

    /// The cluster size is limited, because each node is a voter and has threads and buffers in the test's process.
    private static final int NODES_MAX = 9;
    private static final String HOST = "127.0.0.1";
    private static final String CONTROLLER = "CONTROLLER";
    private static final String IN_MEMORY = "/in-memory";
    private static final Pattern LISTENER = Pattern.compile("(?<name>[^:]+)://(?<host>.*):(?<port>\\d{1,5})");
    private static final List<Setting<?>> OURS = List.of(BrokerSettings.PROCESS_ROLES,
            BrokerSettings.CONTROLLER_LISTENER_NAMES, QuorumSettings.CONTROLLER_QUORUM_VOTERS,
            QuorumSettings.CONTROLLER_QUORUM_BOOTSTRAP_SERVERS);

    private final int count;
    private final Map<String, String> given;
    private final List<Integer> ports;
    private final Path folder;

    record Member(NodeSettings settings, HeldPorts ports) {}

    /// @param ports for clients: none, or one for each node
    /// @param folder null for memory, unless `log.dirs` is given
    ClusterPlan(int count, Map<String, String> given, List<Integer> ports, Path folder) {
        this.count = count;
        this.given = Map.copyOf(given);
        this.ports = List.copyOf(ports);
        this.folder = folder;
        require(count >= 1 && count <= NODES_MAX,
                "an embedded cluster must have 1 to " + NODES_MAX + " nodes, not " + count);
        require(ports.isEmpty() || ports.size() == count,
                ports + " are " + ports.size() + " ports for " + count + " nodes: give one for each, 0 for a free one");
        require(ports.stream().allMatch(each -> each >= 0 && each <= 65_535),
                "a port must be between 0 and 65535: " + ports);
        require(!isGiven(BrokerSettings.LOG_DIRS) || count == 1 && folder == null,
                "log.dirs works only for a single node without inFolder(...): use one of the two, and inFolder for a"
                        + " cluster");
        for (Setting<?> each : OURS) {
            require(!isGiven(each), each.key() + " is set automatically for an embedded node: remove it");
        }
    }

    boolean isInMemory() {
        return folder == null && !isGiven(BrokerSettings.LOG_DIRS);
    }

    /// Finds free ports, which are held from here on.
    List<Member> members() {
        var held = new ArrayList<HeldPorts>();
        try {
            int firstId = firstId();
            var controllers = new ArrayList<String>();
            var voters = new StringJoiner(",");
            for (int i = 0; i < count; i++) {
                held.add(new HeldPorts());
                controllers.add(HOST + ":" + held.get(i).take(HOST));
                voters.add(firstId + i + "@" + controllers.get(i));
            }
            var members = new ArrayList<Member>();
            for (int i = 0; i < count; i++) {
                Map<String, String> all = TestDefaults.of(count);
                all.putAll(given);
                all.remove(BrokerSettings.BROKER_ID.key());
                all.put(BrokerSettings.NODE_ID.key(), Integer.toString(firstId + i));
                all.put(BrokerSettings.PROCESS_ROLES.key(), "broker,controller");
                all.put(QuorumSettings.CONTROLLER_QUORUM_VOTERS.key(), voters.toString());
                all.putIfAbsent(BrokerSettings.LOG_DIRS.key(), directory(firstId + i));
                all.putAll(listening(i, held.get(i), controllers.get(i)));
                members.add(new Member(read(all), held.get(i)));
            }
            return members;
        } catch (RuntimeException e) {
            held.forEach(HeldPorts::close);
            throw e;
        }
    }

    private int firstId() {
        String id = given.getOrDefault(BrokerSettings.NODE_ID.key(),
                given.getOrDefault(BrokerSettings.BROKER_ID.key(), "1")).strip();
        require(id.matches("\\d{1,9}"), "node.id must be a non-negative number, not '" + id + "'");
        return Integer.parseInt(id);
    }

    private String directory(int id) {
        if (folder == null) return IN_MEMORY;
        String path = (count == 1 ? folder : folder.resolve("node-" + id)).toAbsolutePath().toString();
        require(!path.contains(","),
                "a directory name cannot contain a comma, which separates log directories: " + path);
        return path;
    }

    /// Builds a node's listener settings: the test's listeners or a default, with a free port for each port 0, plus the
    /// controller listener.
    private Map<String, String> listening(int index, HeldPorts held, String controller) {
        var names = new ArrayList<String>();
        var listeners = new StringJoiner(",");
        for (String each : given.getOrDefault(BrokerSettings.LISTENERS.key(),
                "PLAINTEXT://" + HOST + ":0").split(",")) {
            Matcher parts = LISTENER.matcher(each.strip());
            require(parts.matches(), "a listener must be NAME://host:port, not '" + each + "'");
            String name = parts.group("name").toUpperCase(Locale.ROOT);
            if (name.equals(CONTROLLER)) continue;
            int port = Integer.parseInt(parts.group("port"));
            if (names.isEmpty() && !ports.isEmpty() && ports.get(index) != 0) port = ports.get(index);
            listeners.add(name + "://" + parts.group("host") + ":"
                    + (port == 0 ? held.take(parts.group("host")) : port));
            names.add(name);
        }
        require(!names.isEmpty(), "listeners contains no listener for clients");
        var settings = new HashMap<String, String>();
        settings.put(BrokerSettings.LISTENERS.key(), listeners.add(CONTROLLER + "://" + controller).toString());
        settings.put(BrokerSettings.CONTROLLER_LISTENER_NAMES.key(), CONTROLLER);
        settings.put(BrokerSettings.LISTENER_SECURITY_PROTOCOL_MAP.key(), protocols(names));
        if (!isGiven(BrokerSettings.INTER_BROKER_LISTENER_NAME)
                && !isGiven(AccessSettings.SECURITY_INTER_BROKER_PROTOCOL)) {
            settings.put(BrokerSettings.INTER_BROKER_LISTENER_NAME.key(), names.getFirst());
        }
        return settings;
    }

    private String protocols(List<String> names) {
        String told = given.getOrDefault(BrokerSettings.LISTENER_SECURITY_PROTOCOL_MAP.key(),
                names.stream().map(each -> each + ":" + each).collect(Collectors.joining(",")));
        return told.matches("(?i)(.*,)? *" + CONTROLLER + " *:.*") ? told : told + "," + CONTROLLER + ":PLAINTEXT";
    }

    private static NodeSettings read(Map<String, String> all) {
        return switch (NodeSettings.read(all)) {
            case NodeSettings.Read.Good(NodeSettings settings) -> {
                settings.warnings().forEach(LOG::warn);
                yield settings;
            }
            case NodeSettings.Read.Bad bad -> throw new IllegalArgumentException(bad.message());
        };
    }

    /// Where clients in this process reach a node: at its first listener.
    static String address(NodeSettings settings) {
        var first = settings.listeners().getFirst();
        return (first.isWildcard() ? new Endpoint(HOST, first.at().port()) : first.at()).toString();
    }

    static String newClusterId() {
        var random = ThreadLocalRandom.current();
        Uuid id = Uuid.random(random.nextLong(), random.nextLong());
        return id.isReserved() ? newClusterId() : id.toString();
    }

    private boolean isGiven(Setting<?> setting) {
        return given.containsKey(setting.key());
    }

    private static void require(boolean holds, String complaint) {
        if (!holds) throw new IllegalArgumentException(complaint);
    }
}
