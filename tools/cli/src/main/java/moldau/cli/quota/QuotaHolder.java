package moldau.cli.quota;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import moldau.cli.options.Arguments;

/// A quota entity, written on the command line as `user alice client web` or `ip '*'`.
///
/// @param names the entity names by Kafka's entity type. A null name is the default entity, written `*`.
record QuotaHolder(Map<String, String> names) {
    private static final String USER = "user";
    private static final String CLIENT = "client-id";
    private static final String IP = "ip";
    private static final String EACH = "*";
    static final List<String> TYPES = List.of(USER, CLIENT, IP);

    static QuotaHolder of(Arguments given) {
        List<String> words = given.words();
        var names = new LinkedHashMap<String, String>();
        for (int i = 0; i + 1 < words.size(); i += 2) {
            String type = words.get(i).equals("client") ? CLIENT : words.get(i);
            if (TYPES.contains(type)) names.put(type, words.get(i + 1).equals(EACH) ? null : words.get(i + 1));
        }
        if (names.isEmpty() || 2 * names.size() != words.size() || names.containsKey(IP) && names.size() > 1) {
            throw given.grammar().misused(
                    "expected a user, client id or IP address, such as: user alice, client web, user alice client web,"
                            + " ip 10.0.0.7, user '*'");
        }
        return new QuotaHolder(names);
    }

    boolean isAddress() {
        return names.containsKey(IP);
    }

    /// Returns the entities whose quotas can apply to this one, highest precedence first. If no user is named, it is
    /// `ANONYMOUS`.
    List<QuotaHolder> precedence() {
        var none = new QuotaHolder(Map.of());
        if (isAddress()) return List.of(this, none.and(IP, null));
        List<String> clients = Arrays.asList(names.getOrDefault(CLIENT, ""), null);
        var all = new ArrayList<QuotaHolder>();
        for (String user : Arrays.asList(names.getOrDefault(USER, "ANONYMOUS"), null)) {
            for (String client : clients) all.add(none.and(USER, user).and(CLIENT, client));
            all.add(none.and(USER, user));
        }
        for (String client : clients) all.add(none.and(CLIENT, client));
        return all;
    }

    private QuotaHolder and(String type, String name) {
        var more = new LinkedHashMap<>(names);
        more.put(type, name);
        return new QuotaHolder(more);
    }

    @Override
    public String toString() {
        return TYPES.stream().filter(names::containsKey)
                .map(type -> (type.equals(CLIENT) ? "client" : type) + " "
                        + (names.get(type) == null ? EACH : names.get(type)))
                .collect(Collectors.joining(" "));
    }
}
