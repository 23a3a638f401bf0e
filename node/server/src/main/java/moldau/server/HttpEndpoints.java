package moldau.server;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import moldau.base.os.MachineName;
import moldau.base.os.UrlAuthority;
import moldau.base.settings.Settings;
import moldau.broker.Node;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.Listener;
import moldau.broker.config.NodeSettings;
import moldau.console.Console;
import moldau.console.api.Apis;
import moldau.console.api.Pulse;
import moldau.console.api.RecoveryApi;
import moldau.console.api.RegistryRoutes;
import moldau.http.CallerClients;
import moldau.http.CallerRoutes;
import moldau.http.Callers;
import moldau.http.HttpListener;
import moldau.http.Logins;
import moldau.http.PublicUrl;
import moldau.http.Routes;
import moldau.http.ServiceContext;
import moldau.http.SingleSignOn;
import moldau.proxy.RestProxy;
import moldau.server.watch.NodeWatch;
import moldau.wire.registry.RegistryListeners;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's HTTP listeners: the console, the schema registry, the REST proxy, metrics and health checks. A pure
/// controller has only the last two. If a listener cannot start, that is logged and the node runs without it.
final class HttpEndpoints implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HttpEndpoints.class);

    private static final String HTTP = BrokerSettings.MOLDAU_HTTP_LISTENERS.key();
    private static final String METRICS = BrokerSettings.MOLDAU_METRICS_LISTENERS.key();
    private static final String REGISTRY = BrokerSettings.MOLDAU_REGISTRY_LISTENERS.key();
    private static final int REGISTRY_PORT = 8081;

    private final String address;
    private final List<AutoCloseable> parts;

    /// @param address the console's URL; null if there is no console
    private HttpEndpoints(String address, List<AutoCloseable> parts) {
        this.address = address;
        this.parts = parts;
    }

    /// Rejects invalid or unprotected HTTP listeners before the node starts.
    static void check(NodeSettings node) {
        Settings settings = node.settings();
        String others = settings.get(BrokerSettings.MOLDAU_METRICS_LISTENERS);
        if (!others.isEmpty()) address(METRICS, others, false);
        CallerAddresses.trustedProxies(settings);
        checkRegistry(node);
        if (hasRestProxy(node)) new RestProxyEndpoint(node, new NodeClients(node));
        ConsolePassword.check(node);
        String wanted = settings.get(BrokerSettings.MOLDAU_HTTP_LISTENERS);
        if (wanted.isEmpty()) return;
        if (ConsoleSignOn.read(node) == null) ConsoleUrl.ofProxy(settings);
        URI address = address(HTTP, wanted, true);
        var clients = new NodeClients(node);
        if (isEncrypted(address) && !hasCertificate(node)) {
            throw open(wanted, host(address), "needs a SASL_SSL listener: the console uses that listener's TLS"
                    + " certificate and authenticates its users");
        }
        if (isHere(address) || isEncrypted(address) || ConsolePassword.isSet(node)) return;
        throw node.isBroker() && clients.authenticates()
                ? open(wanted, host(address), "would send passwords in plain text")
                        .remedy("encrypted", HTTP + "=https://" + host(address) + ":" + port(address))
                : open(wanted, host(address), "would let anyone who can reach it write and delete data: the console"
                        + " cannot authenticate users without a SASL listener")
                        .remedy("require a password", ConsolePassword.KEY + "=PASSWORD");
    }

    private static boolean hasRestProxy(NodeSettings node) {
        return node.isBroker() && !node.settings().get(BrokerSettings.MOLDAU_REST_LISTENERS).isEmpty();
    }

    static boolean hasCertificate(NodeSettings node) {
        return node.isBroker() && new NodeClients(node).certified() != null;
    }

    /// Validates the registry's settings. Its own listener authenticates only with https, so with http it must be no
    /// more exposed than an unauthenticated Kafka listener.
    private static void checkRegistry(NodeSettings node) {
        try {
            NodeRegistry.check(node);
        } catch (IllegalArgumentException e) {
            throw new EndpointRefused(EndpointRefused.Reason.NO_ADDRESS,
                    BrokerSettings.MOLDAU_CONSOLE_REGISTRY_URL.key() + ": " + e.getMessage());
        }
        String wanted = node.settings().get(BrokerSettings.MOLDAU_REGISTRY_LISTENERS);
        if (wanted.isEmpty() || !node.isBroker()) return;
        URI address = address(REGISTRY, wanted, true);
        if (isEncrypted(address)) {
            if (hasCertificate(node)) return;
            throw new EndpointRefused(EndpointRefused.Reason.UNPROTECTED, REGISTRY + "=" + wanted + " needs a SASL_SSL"
                    + " listener: the registry uses that listener's TLS certificate and authenticates its users")
                    .remedy("use the console's address", REGISTRY + "=");
        }
        Listener open = new NodeClients(node).open();
        if (open != null && (isHere(address) || !isHere(open.at().host()))) return;
        throw new EndpointRefused(EndpointRefused.Reason.UNPROTECTED, REGISTRY + "=" + wanted + " would give"
                + " unauthenticated access to hosts that must authenticate on every Kafka listener")
                .remedy("use the console's address", REGISTRY + "=");
    }

    private static EndpointRefused open(String wanted, String host, String why) {
        return new EndpointRefused(EndpointRefused.Reason.UNPROTECTED, HTTP + "=" + wanted + " " + why)
                .remedy("this machine only", HTTP + "=http://127.0.0.1:9080")
                .remedy("expose metrics only", METRICS + "=http://" + host + ":9404")
                .remedy("use an SSH tunnel", "ssh -L 9080:127.0.0.1:9080 " + host)
                .remedy("no console", HTTP + "=");
    }

    /// Whether the address is a loopback address.
    static boolean isHere(URI address) {
        return isHere(host(address));
    }

    static boolean isHere(String host) {
        return host.equals("localhost") || host.startsWith("127.") || host.equals("[::1]") || host.equals("::1");
    }

    /// Returns null if the address has none.
    static String host(URI address) {
        return UrlAuthority.hostOf(address);
    }

    static int port(URI address, int usual) {
        int port = UrlAuthority.of(address).port();
        return port < 0 ? usual : port;
    }

    static boolean isEncrypted(URI address) {
        return address.getScheme().equals("https");
    }

    static URI address(String key, String wanted, boolean mayBeEncrypted) {
        try {
            URI address = URI.create(wanted.strip());
            boolean isKnown = "http".equals(address.getScheme())
                    || mayBeEncrypted && "https".equals(address.getScheme());
            boolean isWhole = isKnown && host(address) != null;
            if (isWhole) return address;
        } catch (IllegalArgumentException e) {
            LOG.debug("No address: {}", wanted, e);
        }
        throw new EndpointRefused(EndpointRefused.Reason.NO_ADDRESS, key + "=" + wanted + " is not a valid URL")
                .remedy("for example", key + "=http://127.0.0.1:9080");
    }

    /// Starts the configured HTTP listeners. The node may still be starting.
    static HttpEndpoints start(Node node, NodeClients clients, NodeWatch watch, NodeRegistry registry,
            ServiceContext services, Callers callers) {
        Settings settings = node.settings().settings();
        var parts = new ArrayList<AutoCloseable>();
        boolean isBroker = node.settings().isBroker();
        var monitoring = new MonitoringRoutes(node, watch, services.memory());
        parts.addFirst(new JmxMetrics(monitoring::ofMBeans, node.containment()));
        String pages = null;
        var registries = new ArrayList<String>();
        String wanted = settings.get(BrokerSettings.MOLDAU_HTTP_LISTENERS);
        if (!wanted.isEmpty()) {
            URI address = address(HTTP, wanted, true);
            boolean mayMove = wanted.equals(BrokerSettings.MOLDAU_HTTP_LISTENERS.preset());
            try {
                if (isBroker && (clients.authenticates() || clients.open() != null)) {
                    SingleSignOn.Setup signOn = ConsoleSignOn.read(node.settings());
                    var place = new HttpListener.Place(host(address), port(address), mayMove,
                            isEncrypted(address) ? clients.certificate(node) : null, services,
                            signOn == null ? ConsoleUrl.ofProxy(settings) : new PublicUrl(signOn.url(), true));
                    Console console =
                            console(node, clients, registry, callers, place, signOn, monitoring, watch, parts);
                    parts.addFirst(console);
                    pages = console.address();
                    registries.add(pages);
                    LOG.info("The console is at {}", pages);
                } else {
                    if (isBroker) LOG.warn("The web console is disabled: it needs a listener that accepts"
                            + " passwords or tokens, or one without authentication");
                    var access = MetricsAccess.of(node.settings(), !isHere(address), _ -> isHere(address));
                    parts.addFirst(listen(address, mayMove, services, monitoring.answerOn(new Routes(), access)));
                }
            } catch (IOException e) {
                LOG.warn("The web console could not start: {}", e.getMessage());
            }
        }
        String others = settings.get(BrokerSettings.MOLDAU_METRICS_LISTENERS);
        if (!others.isEmpty()) {
            try {
                URI address = address(METRICS, others, false);
                var access = MetricsAccess.of(node.settings(), false, _ -> true);
                parts.addFirst(listen(address, false, services, monitoring.answerAlone(access, isHere(address))));
            } catch (IOException e) {
                LOG.error("The listener for metrics and health checks could not start: {}", e.getMessage());
            }
        }
        String forSchemas = settings.get(BrokerSettings.MOLDAU_REGISTRY_LISTENERS);
        if (isBroker && !forSchemas.isEmpty()) {
            listenForSchemas(node, clients, address(REGISTRY, forSchemas, true), callers, registry, services, parts)
                    .ifPresent(registries::add);
        }
        node.announce(new RegistryListeners(List.copyOf(registries), MachineName.loopbackId()));
        if (hasRestProxy(node.settings())) {
            new RestProxyEndpoint(node.settings(), clients).start(node, callers, registry, services, parts);
        }
        return new HttpEndpoints(pages, parts);
    }

    /// Returns how callers get in: with a password or token if `authenticates`, and anonymously otherwise.
    private static Logins.Access access(
            Node node, NodeClients clients, Callers callers, boolean authenticates, boolean isHttps) {
        if (authenticates) return clients.access(node, callers, isHttps, UnaryOperator.identity());
        return new Logins.Access(callers, null, from -> clients.forConsole(node, from, null));
    }

    /// @return the listener's URL if it takes logins
    private static Optional<String> listenForSchemas(Node node, NodeClients clients, URI address, Callers callers,
            NodeRegistry registry, ServiceContext services, List<AutoCloseable> parts) {
        boolean isHttps = isEncrypted(address);
        var each = new CallerRoutes(access(node, clients, callers, isHttps, isHttps), services, _ -> new Routes());
        parts.add(each);
        RegistryRoutes.Authenticator authenticator = call -> registry.as(each.clients(call));
        var place = new HttpListener.Place(host(address), port(address, REGISTRY_PORT),
                false, isEncrypted(address) ? clients.certificate(node) : null, services);
        try {
            HttpListener listener = HttpListener.start(place, new RegistryRoutes(authenticator).answerAlone());
            parts.addFirst(listener);
            LOG.info("The schema registry is at {}", listener.address());
            return isHttps ? Optional.of(listener.address()) : Optional.empty();
        } catch (IOException e) {
            LOG.error("The schema registry's listener could not start: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private static Console console(Node node, NodeClients clients, NodeRegistry registry, Callers callers,
            HttpListener.Place place, SingleSignOn.Setup signOn, MonitoringRoutes monitoring, NodeWatch watch,
            List<AutoCloseable> parts) throws IOException {
        var pulse = new Pulse(node.vitals()::readings, node.settings().nodeId());
        Function<CallerClients, Routes> apis = cluster -> RecoveryApi.answerBackups(
                Apis.of(registry.serve(cluster), Version.text(), List.of(), pulse, watch.memory()), cluster,
                watch::backupStatus);
        // A console on loopback needs no login if a Kafka listener needs none, unless a password or single sign-on is
        // set.
        boolean hasPassword = ConsolePassword.isSet(node.settings());
        boolean asks = clients.open() == null || !isHere(place.host()) || hasPassword || signOn != null;
        var each = new CallerRoutes(hasPassword ? new Logins.Access(callers, ConsolePassword.entry(node, clients), null)
                : access(node, clients, callers, asks, place.tls() != null), signOn, place.context(), apis);
        parts.add(each);
        Routes routes = new RegistryRoutes(call -> registry.as(each.clients(call))).answerOn(new Routes());
        // Metrics name topics and groups, and a reverse proxy or load balancer may run on this machine.
        boolean isPublic = place.publicUrl() != null && !isHere(place.publicUrl().url());
        monitoring.answerOn(routes, MetricsAccess.of(node.settings(), asks,
                call -> isHere(place.host()) && !(isPublic && place.publicUrl().isUsedBy(call))));
        if (isPublic && !asks) {
            LOG.warn("The console asks for no login, so the proxy at {} must authenticate its users. Otherwise, set {}",
                    place.publicUrl().url(), ConsolePassword.KEY);
        }
        return Console.start(place, each.answerOn(routes), each);
    }

    private static HttpListener listen(URI address, boolean mayMove, ServiceContext services, Routes routes)
            throws IOException {
        HttpListener listener = HttpListener.start(
                new HttpListener.Place(host(address), port(address), mayMove, null, services), routes);
        LOG.info("Metrics and health are at {}", listener.address());
        return listener;
    }

    private static int port(URI address) {
        return port(address, Console.PORT);
    }

    /// The console's URL; null if there is no console.
    String address() {
        return address;
    }

    Optional<RestProxy> restProxy() {
        return parts.stream().filter(RestProxy.class::isInstance).map(RestProxy.class::cast).findFirst();
    }

    @Override
    public void close() {
        for (AutoCloseable each : parts) {
            try {
                each.close();
            } catch (Exception e) {
                LOG.warn("Could not close {}: {}", each, e.getMessage());
            }
        }
    }
}
