package moldau.broker.quota;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.broker.connection.Principal;
import moldau.state.cluster.QuotaEntity;
import moldau.state.cluster.Sorted;

/// The quotas in the metadata, indexed for lookup (KIP-55). For each kind of quota, the first of these entities that
/// has one applies, and determines the bucket:
///
/// ```text
///   user          + client, default client, alone      a bucket for each user and client; alone: for each user
///   default user  + client, default client, alone      the same
///   client, default client                             a bucket for each client, whoever its user is
/// ```
final class StoredQuotas implements QuotaRules {
    static final StoredQuotas NONE = new StoredQuotas(Sorted.empty());
    static final String USER = "user";

    private static final String CLIENT = "client-id";
    private static final String IP = "ip";
    private static final String CONNECTION_RATE = "connection_creation_rate";

    /// The rates of one user, of the default user, or without a user. In `byClient`, null is the default client.
    /// `alone` is the rate without a client id.
    private static final class OfUser {
        final Map<String, Double> byClient = new HashMap<>();
        Double alone;

        Double of(String clientId) {
            Double own = byClient.get(clientId);
            return own != null ? own : byClient.get(null);
        }
    }

    /// @param byUser null is the default user
    private record OfKind(Map<String, OfUser> byUser, OfUser anybody) {}

    private final Map<QuotaKind, OfKind> kinds = new EnumMap<>(QuotaKind.class);
    private final Map<String, Integer> byHost = new HashMap<>();
    private Integer ofOtherHosts;

    StoredQuotas(Sorted<QuotaEntity, Sorted<String, Double>> quotas) {
        quotas.each((entity, rates) -> {
            QuotaEntity.Name host = entity.parts().get(IP);
            if (host != null) addHost(host.text(), rates.get(CONNECTION_RATE));
            else for (QuotaKind kind : QuotaKind.values()) add(kind, entity, rates.get(kind.key));
        });
    }

    private void addHost(String host, Double rate) {
        if (rate == null) return;
        if (host == null) ofOtherHosts = rate.intValue();
        else byHost.put(host, rate.intValue());
    }

    private void add(QuotaKind kind, QuotaEntity entity, Double rate) {
        if (rate == null) return;
        OfKind all = kinds.computeIfAbsent(kind, _ -> new OfKind(new HashMap<>(), new OfUser()));
        QuotaEntity.Name user = entity.parts().get(USER);
        QuotaEntity.Name client = entity.parts().get(CLIENT);
        OfUser own = user == null ? all.anybody : all.byUser.computeIfAbsent(user.text(), _ -> new OfUser());
        if (client == null) own.alone = rate;
        else own.byClient.put(client.text(), rate);
    }

    /// Whether no user and no client has a quota.
    boolean isEmpty() {
        return kinds.isEmpty();
    }

    boolean has(QuotaKind kind) {
        return kinds.containsKey(kind);
    }

    @Override
    public Grant grant(QuotaKind kind, Principal principal, String clientId) {
        OfKind all = kinds.get(kind);
        if (all == null) return null;
        String user = principal.name();
        Grant grant = grant(all.byUser.get(user), user, clientId);
        if (grant == null) grant = grant(all.byUser.get(null), user, clientId);
        if (grant != null) return grant;
        Double rate = all.anybody.of(clientId);
        return rate == null ? null : new Grant(List.of(CLIENT, clientId), rate);
    }

    private static Grant grant(OfUser rates, String user, String clientId) {
        if (rates == null) return null;
        Double rate = rates.of(clientId);
        if (rate != null) return new Grant(List.of(USER, user, CLIENT, clientId), rate);
        return rates.alone == null ? null : new Grant(List.of(USER, user), rates.alone);
    }

    /// Returns the connection rate quotas, by address or host name.
    Map<String, Integer> byHost() {
        return byHost;
    }

    /// Returns the default connection rate quota, or null if there is none.
    Integer ofOtherHosts() {
        return ofOtherHosts;
    }
}
