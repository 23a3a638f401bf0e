package moldau.cli.kafka;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.AlterClientQuotasRequest.Operation;
import moldau.wire.message.AlterClientQuotasResponse;
import moldau.wire.message.DescribeClientQuotasRequest;
import moldau.wire.message.DescribeClientQuotasResponse;
import moldau.wire.message.DescribeClientQuotasResponse.Entry;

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

    private final Admin admin;
    private final PrintStream out;
    private final List<Part> parts;

    /// One component of a quota entity.
    ///
    /// @param type the value of `--entity-type`
    /// @param name null for all entities of that type
    record Part(String type, String name) {}

    /// @param parts one, or a user and a client, in the order of the command line
    QuotaConfigs(Admin admin, PrintStream out, List<Part> parts) {
        this.admin = admin;
        this.out = out;
        this.parts = parts;
    }

    void describe() {
        Part first = parts.getFirst();
        boolean hasCredentials = isUserAlone() && !DEFAULT.equals(first.name);
        // Controllers can describe SCRAM credentials, but not quotas.
        if (!hasCredentials || !admin.links().areToControllers()) {
            entries().stream().map(QuotaConfigs::line).sorted().forEach(out::println);
        }
        if (hasCredentials) new UserConfigs(admin.users(), out).describe(first.name);
    }

    private boolean isUserAlone() {
        return parts.size() == 1 && parts.getFirst().type.equals(USERS);
    }

    private List<Entry> entries() {
        var wanted = new ArrayList<DescribeClientQuotasRequest.Component>();
        for (Part each : parts) {
            byte match = each.name == null ? BY_TYPE : each.name.equals(DEFAULT) ? BY_DEFAULT : BY_NAME;
            wanted.add(new DescribeClientQuotasRequest.Component(
                    TYPES.get(each.type), match, match == BY_NAME ? each.name : null));
        }
        var answer = admin.links()
                .askAny(new DescribeClientQuotasRequest(wanted, true), DescribeClientQuotasResponse.class);
        Refused.check(answer.errorCode(), "quotas", answer.errorMessage());
        return answer.entries();
    }

    private static String line(Entry entry) {
        String whom = Stream.of(USERS, CLIENTS, IPS).map(type -> named(entry, type)).filter(Objects::nonNull)
                .collect(Collectors.joining(", "));
        return "Quota configs for " + whom + " are " + values(entry).entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue()).collect(Collectors.joining(", "));
    }

    /// @return null if the entry has no part of that type
    private static String named(Entry entry, String type) {
        String kind = type.equals(USERS) ? "user-principal" : TYPES.get(type);
        for (var each : entry.entity()) {
            if (!each.entityType().equals(TYPES.get(type))) continue;
            return each.entityName() == null ? "the default " + kind : kind + " '" + each.entityName() + "'";
        }
        return null;
    }

    /// Returns the quota values in the order that Kafka's tool prints, which is that of a `HashMap` of this capacity.
    private static Map<String, Double> values(Entry entry) {
        var values = new HashMap<String, Double>(entry.values().size());
        for (var each : entry.values()) values.put(each.key(), each.value());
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
        set.forEach((key, text) -> operations.add(new Operation(key, number(key, text), false)));
        if (!unset.isEmpty()) {
            var missing = new ArrayList<>(unset);
            for (Entry each : entries()) missing.removeAll(values(each).keySet());
            if (!missing.isEmpty()) throw refused("Invalid config(s): " + String.join(",", missing));
            for (String key : unset) operations.add(new Operation(key, 0, true));
        }
        var entity = parts.stream().map(each -> new AlterClientQuotasRequest.Entity(
                TYPES.get(each.type), each.name.equals(DEFAULT) ? null : each.name)).toList();
        var request = new AlterClientQuotasRequest(
                List.of(new AlterClientQuotasRequest.Entry(entity, operations)), false);
        var answer = admin.links().askAny(request, AlterClientQuotasResponse.class).entries().getFirst();
        Refused.check(answer.errorCode(), "quotas", answer.errorMessage());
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
