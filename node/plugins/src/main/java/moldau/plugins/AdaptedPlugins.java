package moldau.plugins;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.security.auth.spi.LoginModule;
import moldau.base.metrics.Readings;
import moldau.base.settings.SecurityKeys;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import moldau.broker.config.AccessSettings;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.ListenerJaas;
import moldau.broker.config.ListenerSettings;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.PluginSettings;
import moldau.broker.config.ReplicationSettings;
import moldau.broker.config.SettingsRefused;
import moldau.broker.plugin.ChangePolicy;
import moldau.broker.plugin.LoginHandler;
import moldau.broker.plugin.NodePlugins;
import moldau.broker.plugin.PluginAuthorizer;
import moldau.broker.plugin.PrincipalMaker;
import moldau.broker.plugin.ReplicaChooser;
import moldau.broker.quota.QuotaRules;
import moldau.state.cluster.ClusterImage;
import moldau.wire.sasl.Mechanism;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.common.metrics.Monitorable;
import org.apache.kafka.common.replica.ReplicaSelector;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.oauthbearer.JwtRetriever;
import org.apache.kafka.common.security.oauthbearer.JwtValidator;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.apache.kafka.server.quota.ClientQuotaCallback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates, holds and closes the plug-ins of one node.
final class AdaptedPlugins implements NodePlugins {
    private static final Logger LOG = LoggerFactory.getLogger(AdaptedPlugins.class);
    private static final long WATCH_MS = 500;
    private static final long CLOSE_MS_MAX = 10_000;

    private final NodeSettings node;
    private final Function<String, Class<?>> classes;
    private final List<Plugin<?>> all = new CopyOnWriteArrayList<>();
    /// By the setting's key and the name of the class: several listeners or mirrors may have the same.
    private final Map<List<String>, Plugin<?>> found = new ConcurrentHashMap<>();
    private final Set<AdaptedMechanism> logins = ConcurrentHashMap.newKeySet();
    private final List<Supplier<CompletableFuture<?>>> closings = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("plugins-watch").daemon().factory());
    private final ReportedMetrics metrics = new ReportedMetrics();
    private final List<OwnMetrics> ownMetrics = new ArrayList<>();
    private AdaptedAuthorizer authorizer;
    private AdaptedPolicies policies;
    private AdaptedQuotas quotas;
    private AdaptedSelector selector;

    AdaptedPlugins(NodeSettings node, Function<String, Class<?>> classes) {
        this.node = node;
        this.classes = classes;
    }

    /// As in Kafka, only controllers have policies, and only brokers a selector.
    void make() {
        watch.scheduleWithFixedDelay(() -> all.forEach(Plugin::look), WATCH_MS, WATCH_MS, TimeUnit.MILLISECONDS);
        var rules = one(AccessSettings.AUTHORIZER_CLASS_NAME, Authorizer.class);
        if (rules != null) authorizer = new AdaptedAuthorizer(rules, node);
        var callback = one(BrokerSettings.CLIENT_QUOTA_CALLBACK_CLASS, ClientQuotaCallback.class);
        if (callback != null) quotas = new AdaptedQuotas(callback, node.interBrokerListener());
        if (node.isController()) {
            var ofTopics = one(BrokerSettings.CREATE_TOPIC_POLICY_CLASS_NAME, CreateTopicPolicy.class);
            var ofConfigs = one(BrokerSettings.ALTER_CONFIG_POLICY_CLASS_NAME, AlterConfigPolicy.class);
            if (ofTopics != null || ofConfigs != null) policies = new AdaptedPolicies(ofTopics, ofConfigs);
        }
        if (node.isBroker()) {
            var chooser = one(ReplicationSettings.REPLICA_SELECTOR_CLASS, ReplicaSelector.class);
            if (chooser != null) selector = new AdaptedSelector(chooser);
        }
        for (String name : PluginSettings.classes(node.settings(), BrokerSettings.METRIC_REPORTERS)) {
            metrics.add(host(find(BrokerSettings.METRIC_REPORTERS, name, MetricsReporter.class)));
        }
    }

    /// @return null if the setting names none
    private <T> Configured<T> one(Setting<?> setting, Class<T> type) {
        String name = name(node.settings(), setting);
        return name == null ? null : host(find(setting, name, type));
    }

    private static String name(Settings settings, Setting<?> setting) {
        List<String> names = PluginSettings.classes(settings, setting);
        if (names.size() > 1) throw SettingsRefused.because(setting.key() + " takes one class, not " + names + ".");
        return names.isEmpty() ? null : names.getFirst();
    }

    private <T> Plugin<T> find(Setting<?> setting, String name, Class<T> type) {
        return find(setting.key(), name, type);
    }

    /// Loads a plug-in class once. The cast is safe, because a setting is always looked up with the same type.
    @SuppressWarnings("unchecked")
    private <T> Plugin<T> find(String key, String name, Class<T> type) {
        return (Plugin<T>) found.computeIfAbsent(List.of(key, name), _ -> {
            Plugin<T> plugin = Plugin.find(key, name, type, classes);
            all.add(plugin);
            LOG.info("Loaded {} from {}", plugin, plugin.origin());
            return plugin;
        });
    }

    private <T> Configured<T> host(Plugin<T> plugin) {
        T instance = plugin.begin("its constructor", plugin::make);
        closings.add(() -> plugin.later("close", () -> {
            if (instance instanceof ClientQuotaCallback it) it.close();
            else ((AutoCloseable) instance).close();
            return null;
        }, null));
        plugin.begin("configure", () -> {
            ((Configurable) instance).configure(new HashMap<>(node.settings().given()));
            if (instance instanceof Monitorable it) {
                ownMetrics.add(new OwnMetrics(metrics.registry(), plugin));
                it.withPluginMetrics(ownMetrics.getLast());
            }
            return null;
        });
        return new Configured<>(plugin, instance);
    }

    @Override
    public PluginAuthorizer authorizer() {
        return authorizer;
    }

    @Override
    public PrincipalMaker principals(String listener) {
        Settings own = ListenerSettings.of(node.settings(), listener);
        String name = name(own, AccessSettings.PRINCIPAL_BUILDER_CLASS);
        if (name == null) return null;
        return new AdaptedPrincipals(
                find(AccessSettings.PRINCIPAL_BUILDER_CLASS, name, KafkaPrincipalBuilder.class), listener, own);
    }

    @Override
    public LoginHandler loginHandler(Setting<String> setting, ListenerJaas jaas) {
        Settings its =
                ListenerSettings.ofMechanism(ListenerSettings.of(node.settings(), jaas.listener()), jaas.mechanism());
        if (setting.equals(AccessSettings.SASL_SERVER_CALLBACK_HANDLER_CLASS)) {
            var plugin = find(setting, name(its, setting), AuthenticateCallbackHandler.class);
            return loginHandler(plugin, plugin::make, its, jaas);
        }
        var plugin = find(setting, name(its, setting), JwtValidator.class);
        return loginHandler(plugin, () -> new ValidatorHandler(plugin.make()), its, jaas);
    }

    private LoginHandler loginHandler(
            Plugin<?> plugin, Callable<AuthenticateCallbackHandler> maker, Settings its, ListenerJaas jaas) {
        var handler = new AdaptedLoginHandler(plugin);
        closings.add(handler::close);
        handler.start(maker, its, jaas);
        return handler;
    }

    @Override
    public Mechanism login(String key, String name, Map<String, String> client) {
        Class<?> type = switch (key) {
            case SecurityKeys.SASL_JAAS_CONFIG -> LoginModule.class;
            case SecurityKeys.SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS -> JwtRetriever.class;
            default -> AuthenticateCallbackHandler.class;
        };
        var login = new AdaptedMechanism(find(key, name, type), client, logins);
        logins.add(login);
        return login;
    }

    @Override
    public ChangePolicy policy() {
        return policies;
    }

    @Override
    public QuotaRules quotas() {
        return quotas;
    }

    @Override
    public ReplicaChooser replicas() {
        return selector;
    }

    @Override
    public void start(String clusterId, Supplier<Readings> readings) {
        if (quotas != null) quotas.start(clusterId);
        if (authorizer != null) authorizer.start(clusterId);
        metrics.start(clusterId, node.nodeId(), readings);
    }

    @Override
    public CompletableFuture<Void> readyFor(String listener) {
        return authorizer == null ? NodePlugins.super.readyFor(listener) : authorizer.readyFor(listener);
    }

    @Override
    public void image(ClusterImage image) {
        if (quotas != null) quotas.image(image);
    }

    @Override
    public void tell(Readings to) {
        for (Plugin<?> each : all) each.tell(to);
        for (OwnMetrics each : ownMetrics) each.tell(to);
    }

    @Override
    public List<String> ailments() {
        return all.stream().flatMap(Plugin::ailments).toList();
    }

    /// Closes each plug-in on its own thread, so that one that hangs blocks neither the others nor the shutdown.
    @Override
    public void close() {
        metrics.stop();
        logins.forEach(each -> closings.add(each::close));
        var closed = CompletableFuture.allOf(closings.stream().map(Supplier::get).toArray(CompletableFuture<?>[]::new));
        if (!closed.thenApply(_ -> true).completeOnTimeout(false, CLOSE_MS_MAX, TimeUnit.MILLISECONDS).join()) {
            LOG.warn("Plug-ins did not close within {} ms: {}", CLOSE_MS_MAX, ailments());
        }
        all.forEach(Plugin::stop);
        watch.shutdownNow();
    }
}
