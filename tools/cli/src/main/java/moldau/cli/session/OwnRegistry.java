package moldau.cli.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import moldau.base.http.RouteOptions;
import moldau.base.os.MachineName;
import moldau.base.os.OsWeb;
import moldau.base.settings.SecurityKeys;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.registry.rest.Registry;
import moldau.registry.rest.RemoteRegistry;
import moldau.registry.rest.RestRequest;
import moldau.registry.rest.RestResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.registry.RegistryListeners;
import moldau.wire.sasl.Jaas;

/// The REST API of the cluster's own schema registry, with the user name and password of the command's Kafka client.
/// There, the permission for a topic covers its schemas.
///
/// The password goes only to an address that a broker has named on a connection that took the same password.
final class OwnRegistry {
    private static final int FORBIDDEN = 403;
    private static final int SERVER_ERROR = 500;

    private final ClusterClients cluster;

    OwnRegistry(ClusterClients cluster) {
        this.cluster = cluster;
    }

    /// @return empty if the URL is another registry's, or if the client has no password
    Optional<Registry> at(String url) {
        Optional<String> wanted = RegistryLogins.address(sameHost(url));
        return find(each -> wanted.equals(Optional.of(sameHost(each))));
    }

    private static String sameHost(String url) {
        return url.replace("://localhost:", "://127.0.0.1:");
    }

    /// Returns a registry that turns to this one once `direct` has been refused the topic `_schemas`.
    Registry behind(Registry direct) {
        return new Registry() {
            private volatile Registry chosen = direct;

            @Override
            public RestResponse ask(RestRequest request) {
                Registry asked = chosen;
                RestResponse first = asked.ask(request);
                if (asked != direct || first.status() != FORBIDDEN) return first;
                Registry own = find(_ -> true).orElse(null);
                RestResponse second = own == null ? first : own.ask(request);
                if (own == null || second.status() >= SERVER_ERROR) return first;
                chosen = own;
                return second;
            }

            @Override
            public boolean isLocal() {
                return chosen.isLocal();
            }
        };
    }

    private Optional<Registry> find(Predicate<String> isWanted) {
        Map<String, String> settings = cluster.settings();
        String jaas = settings.getOrDefault(SecurityKeys.SASL_JAAS_CONFIG, "");
        if (jaas.isBlank()) return Optional.empty();
        Map<String, String> login = Jaas.entry(jaas).options();
        if (!login.containsKey("username") || !login.containsKey("password")) return Optional.empty();
        return urls().stream().filter(isWanted).findFirst().map(url -> new RemoteRegistry(
                RegistryLogins.with(url, login.get("username"), login.get("password")),
                new RouteOptions("the schema registry").tls(settings).read(OsWeb::file).direct()));
    }

    private List<String> urls() {
        var urls = new ArrayList<String>();
        try {
            List<MetadataResponse.Broker> brokers = cluster.admin().nodes().metadata().brokers();
            var answers = cluster.admin().configs().describe(AdminConfigs.BROKER,
                    brokers.stream().map(MetadataResponse.Broker::nodeId).toList(), List.of(RegistryListeners.KEY))
                    .await();
            for (MetadataResponse.Broker each : brokers) {
                try {
                    urls.addAll(RegistryListeners.decode(answers.get(each.nodeId()))
                            .safeUrls(each.host(), MachineName.loopbackId()));
                } catch (Refused | Unreachable _) {
                    // This broker is down, or it is Apache Kafka's.
                }
            }
        } catch (Refused | Unreachable _) {
            // A command that needs the cluster reports that itself.
        }
        return urls;
    }
}
