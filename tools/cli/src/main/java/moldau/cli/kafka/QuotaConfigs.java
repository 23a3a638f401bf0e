package moldau.cli.kafka;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.client.engine.admin.AdminQuotas;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.message.AlterClientQuotasRequest.Operation;
import moldau.wire.message.DescribeClientQuotasRequest;

/// The part of `kafka-configs.sh` that describes and alters the quotas of users, clients and IP addresses. It passes
/// SCRAM credentials on to [UserConfigs].
final class QuotaConfigs {
    static final String USERS = "users";
    static final String CLIENTS = "clients";
    static final String IPS = "ips";
    /// The name of the default entity.
    static final String DEFAULT = "";

    /// Maps each `--entity-type` to the protocol's quota entity type.
    static final Map<String, String> TYPES = Map.of(USERS, "user", CLIENTS, "client-id", IPS, "ip");

    private static final Set<String> CLIENT_KEYS =
            Set.of("producer_byte_rate", "consumer_byte_rate", "request_percentage", "controller_mutation_rate");
    private static final Set<String> IP_KEYS = Set.of("connection_creation_rate");
    private static final byte BY_NAME = 0;
    private static final byte BY_DEFAULT = 1;
    private static final byte BY_TYPE = 2;

    private final ClusterAdmin admin;
    private final PrintStream out;
    private final List<Part> parts;

    /// One component of a quota entity.
    ///
    /// @param type the value of `--entity-type`
    /// @param name null for all entities of that type
    record Part(String type, String name) {}

    /// @param parts one, or a user and a client, in the order of the command line
    QuotaConfigs(ClusterAdmin admin, PrintStream out, List<Part> parts) {
        this.admin = admin;
        this.out = out;
        this.parts = parts;
    }

    void describe() {
        Part first = parts.getFirst();
        boolean hasCredentials = isUserAlone() && !DEFAULT.equals(first.name);
        // Controllers can describe SCRAM credentials, but not quotas.
        if (!hasCredentials || !admin.links().areToControllers()) {
            quotas().entrySet().stream().map(each -> line(each.getKey(), each.getValue())).sorted()
                    .forEach(out::println);
        }
        if (hasCredentials) new UserConfigs(admin.users(), out).describe(first.name);
    }

    private boolean isUserAlone() {
        return parts.size() == 1 && parts.getFirst().type.equals(USERS);
    }

    private Map<Map<String, String>, Map<String, Double>> quotas() {
        var wanted = new ArrayList<DescribeClientQuotasRequest.Component>();
        for (Part each : parts) {
            byte match = each.name == null ? BY_TYPE : each.name.equals(DEFAULT) ? BY_DEFAULT : BY_NAME;
            wanted.add(new DescribeClientQuotasRequest.Component(
                    TYPES.get(each.type), match, match == BY_NAME ? each.name : null));
        }
        return admin.quotas().describe(wanted, true);
    }

    private static String line(Map<String, String> entity, Map<String, Double> limits) {
        String whom = Stream.of(USERS, CLIENTS, IPS).map(type -> named(entity, type)).filter(Objects::nonNull)
                .collect(Collectors.joining(", "));
        return "Quota configs for " + whom + " are " + inKafkasOrder(limits).entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue()).collect(Collectors.joining(", "));
    }

    /// @return null if the entity has no part of that type
    private static String named(Map<String, String> entity, String type) {
        String kind = type.equals(USERS) ? "user-principal" : TYPES.get(type);
        if (!entity.containsKey(TYPES.get(type))) return null;
        String name = entity.get(TYPES.get(type));
        return name == null ? "the default " + kind : kind + " '" + name + "'";
    }

    /// Returns the quota values in the order that Kafka's tool prints, which is that of a `HashMap` of this capacity.
    private static Map<String, Double> inKafkasOrder(Map<String, Double> limits) {
        var values = new HashMap<String, Double>(limits.size());
        limits.forEach(values::put);
        return values;
    }

    /// Alters the entity's quotas or SCRAM credentials. Every part of the entity must have a name.
    void alter(Map<String, String> set, List<String> unset) {
        checkKeys(set.keySet(), "added");
        checkKeys(unset, "deleted");
        Part first = parts.getFirst();
        List<String> keys = Stream.concat(set.keySet().stream(), unset.stream()).toList();
        if (keys.stream().noneMatch(UserConfigs::isCredential)) {
            alterQuotas(set, unset);
        } else if (!keys.stream().allMatch(UserConfigs::isCredential)) {
            throw refused("Change a user's quotas and SCRAM credentials in separate commands.");
        } else if (first.name.equals(DEFAULT)) {
            throw refused("SCRAM credentials need a user name: the default user cannot have them.");
        } else {
            new UserConfigs(admin.users(), out).alter(first.name, set, unset);
        }
        out.println("Completed updating " + (first.name.equals(DEFAULT)
                ? "default config for " + first.type + " in the cluster."
                : "config for " + first.type.substring(0, first.type.length() - 1) + " " + first.name + "."));
    }

    private void checkKeys(Collection<String> keys, String done) {
        boolean isAddress = parts.getFirst().type.equals(IPS);
        List<String> unknown = keys.stream().filter(each -> !(isAddress ? IP_KEYS : CLIENT_KEYS).contains(each)
                && !(isUserAlone() && UserConfigs.isCredential(each))).sorted().toList();
        if (unknown.isEmpty()) return;
        String what = isAddress ? "connection quota" : isUserAlone() ? "quota and SCRAM credential" : "quota";
        throw refused("Only " + what + " configs can be " + done + " for '"
                + (isAddress ? IPS : isUserAlone() ? USERS : CLIENTS)
                + "' using --bootstrap-server. Unexpected config names: " + String.join(",", unknown));
    }

    private void alterQuotas(Map<String, String> set, List<String> unset) {
        var operations = new ArrayList<Operation>();
        set.forEach((key, text) -> operations.add(AdminQuotas.change(key, number(key, text))));
        if (!unset.isEmpty()) {
            var missing = new ArrayList<>(unset);
            for (var limits : quotas().values()) missing.removeAll(limits.keySet());
            if (!missing.isEmpty()) throw refused("Invalid config(s): " + String.join(",", missing));
            for (String key : unset) operations.add(AdminQuotas.change(key, null));
        }
        var entity = new LinkedHashMap<String, String>();
        parts.forEach(each -> entity.put(TYPES.get(each.type), each.name.equals(DEFAULT) ? null : each.name));
        admin.quotas().alter(entity, operations, false);
    }

    private static double number(String key, String text) {
        try {
            return Double.parseDouble(text);
        } catch (NumberFormatException e) {
            throw refused("Cannot parse quota configuration value for " + key + ": " + text);
        }
    }

    private static Failure refused(String why) {
        return Failure.of(Exit.FAILED, "", why);
    }
}
