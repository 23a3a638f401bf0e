package moldau.broker.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import moldau.base.Printable;
import moldau.base.settings.IgnoredSettings;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.ConfigResource;

/// The settings that are accepted for compatibility with Apache Kafka's files, but have no effect. A node warns about
/// them at startup, so that operators do not rely on them.
///
/// A test checks that every setting is either implemented or listed here.
public final class WithoutEffect {
    private static final String NO_PLUG_INS = "Moldau loads no plug-ins of this kind";
    private static final String TIER_BUILT_IN = "tiered storage is built in, and needs no plug-in";
    private static final String NO_METRICS = "metrics are always recorded, with fixed windows and detail";
    private static final String NO_QUEUE =
            "there is no request queue: a connection's next request waits in its socket until the previous one is"
                    + " answered";
    private static final String NOTHING_PILES_UP = "completed requests are removed immediately";
    private static final String AT_ONCE =
            "records are written together at the end of the event loop iteration that created them";
    private static final String LOOPS =
            "the event loops do this work, and moldau.loops sets their number";
    private static final String NO_REFRESH_TIMER = "a node gets a new token when a connection needs one";
    private static final String NO_WARM_UP = "streams groups assign no warm-up tasks";
    private static final String ANY_KEYS = "a keystore can be replaced by one with any other name";

    /// The settings of [BrokerSettings] that have no effect.
    public static final IgnoredSettings BROKER = new IgnoredSettings(Map.ofEntries(
            Map.entry(TransactionSettings.TRANSACTION_STATE_LOG_LOAD_BUFFER_SIZE.key(),
                    "logs are read in steps of fixed size"),
            Map.entry(TransactionSettings.TRANSACTION_TWO_PHASE_COMMIT_ENABLE.key(),
                    "transactions always have a timeout"),
            Map.entry(ShareGroupSettings.GROUP_SHARE_ASSIGNORS.key(),
                    "share groups are assigned by simple, and " + NO_PLUG_INS),
            Map.entry(ShareGroupSettings.GROUP_SHARE_ASSIGNOR_OFFLOAD_ENABLE.key(), LOOPS),
            Map.entry(ShareGroupSettings.GROUP_SHARE_DLQ_MANAGER_CLASS_NAME.key(), NO_PLUG_INS),
            Map.entry(ShareGroupSettings.SHARE_COORDINATOR_APPEND_LINGER_MS.key(), AT_ONCE),
            Map.entry(ShareGroupSettings.SHARE_COORDINATOR_CACHED_BUFFER_MAX_BYTES.key(), AT_ONCE),
            Map.entry(ShareGroupSettings.SHARE_COORDINATOR_LOAD_BUFFER_SIZE.key(),
                    "logs are read in steps of fixed size"),
            Map.entry(ShareGroupSettings.SHARE_COORDINATOR_STATE_TOPIC_COMPRESSION_CODEC.key(),
                    "share state is written uncompressed"),
            Map.entry(ShareGroupSettings.SHARE_COORDINATOR_THREADS.key(), LOOPS),
            Map.entry("share.fetch.purgatory.", NOTHING_PILES_UP),
            Map.entry(GroupCoordinatorSettings.GROUP_STREAMS_ASSIGNORS.key(),
                    "streams groups always use the sticky assignor"),
            Map.entry(GroupCoordinatorSettings.GROUP_STREAMS_ASSIGNOR_OFFLOAD_ENABLE.key(), LOOPS),
            Map.entry(GroupCoordinatorSettings.GROUP_STREAMS_MAX_WARMUP_REPLICAS.key(), NO_WARM_UP),
            Map.entry(GroupCoordinatorSettings.GROUP_STREAMS_NUM_WARMUP_REPLICAS.key(), NO_WARM_UP),
            Map.entry(GroupCoordinatorSettings.GROUP_STREAMS_TOPOLOGY_DESCRIPTION_PLUGIN_CLASS.key(),
                    "topology descriptions are not stored"),
            Map.entry(TieringSettings.REMOTE_FETCH_MAX_WAIT_MS.key(),
                    "a fetch waits for remote storage as long as for new records, and the next fetch gets what arrived"
                            + " late"),
            Map.entry("remote.log.index.file.cache.",
                    "the cache of remote indexes is limited by moldau.remote.cache.bytes"),
            Map.entry(TieringSettings.REMOTE_LOG_MANAGER_THREAD_POOL_SIZE.key(), LOOPS),
            Map.entry(TieringSettings.REMOTE_LOG_METADATA_CUSTOM_METADATA_MAX_BYTES.key(), TIER_BUILT_IN),
            Map.entry(TieringSettings.REMOTE_LOG_METADATA_MANAGER_CLASS_PATH.key(), TIER_BUILT_IN),
            Map.entry(TieringSettings.REMOTE_LOG_STORAGE_MANAGER_CLASS_PATH.key(), TIER_BUILT_IN),
            Map.entry(TieringSettings.REMOTE_LOG_METADATA_MANAGER_LISTENER_NAME.key(),
                    "brokers reach the remote log metadata through their inter-broker listener"),
            Map.entry(AccessSettings.DELEGATION_TOKEN_EXPIRY_CHECK_INTERVAL_MS.key(),
                    "expired tokens are removed when new ones are created"),
            Map.entry(SecuritySettings.SASL_CLIENT_CALLBACK_HANDLER_CLASS.key(),
                    "nodes log in to each other with the built-in mechanisms"),
            Map.entry(SecuritySettings.SASL_LOGIN_CLASS.key(), NO_PLUG_INS),
            Map.entry(SecuritySettings.SASL_LOGIN_REFRESH_BUFFER_SECONDS.key(), NO_REFRESH_TIMER),
            Map.entry(SecuritySettings.SASL_LOGIN_REFRESH_MIN_PERIOD_SECONDS.key(), NO_REFRESH_TIMER),
            Map.entry(SecuritySettings.SASL_LOGIN_REFRESH_WINDOW_JITTER.key(), NO_REFRESH_TIMER),
            Map.entry("sasl.oauthbearer.assertion.", "only a plug-in in sasl.oauthbearer.jwt.retriever.class reads it"),
            Map.entry("sasl.oauthbearer.scope.", "a token's subject is used, and its scope is not"),
            Map.entry(SecuritySettings.SASL_KERBEROS_KINIT_CMD.key(),
                    "nodes renew their Kerberos tickets themselves and start no program"),
            Map.entry(SecuritySettings.SASL_JAAS_CONFIG.key(),
                    "listener.name.<name>.<mechanism>.sasl.jaas.config counts"),
            Map.entry(SecuritySettings.SECURITY_PROVIDERS.key(), NO_PLUG_INS),
            Map.entry("ssl.allow.", ANY_KEYS),
            Map.entry(SecuritySettings.SSL_ENGINE_FACTORY_CLASS.key(), NO_PLUG_INS),
            Map.entry(SecuritySettings.SSL_SECURE_RANDOM_IMPLEMENTATION.key(),
                    "the JDK's own source of randomness is used"),
            Map.entry(BrokerSettings.CONFIG_PROVIDERS.key(),
                    "it applies only in a node's configuration file, and only to that file"),
            Map.entry("kafka.metrics.", NO_METRICS),
            Map.entry("metrics.", NO_METRICS),
            Map.entry("controller.performance.", NO_METRICS),
            Map.entry("queued.max.", NO_QUEUE),
            Map.entry("delete.records.purgatory.", NOTHING_PILES_UP),
            Map.entry("fetch.purgatory.", NOTHING_PILES_UP),
            Map.entry("producer.purgatory.", NOTHING_PILES_UP),
            Map.entry(QuorumSettings.CONTROLLER_QUORUM_APPEND_LINGER_MS.key(), AT_ONCE),
            Map.entry(GroupCoordinatorSettings.GROUP_COORDINATOR_APPEND_LINGER_MS.key(), AT_ONCE),
            Map.entry(GroupCoordinatorSettings.GROUP_COORDINATOR_CACHED_BUFFER_MAX_BYTES.key(), AT_ONCE),
            Map.entry(QuorumSettings.INTERNAL_METADATA_MAX_BATCH_SIZE_IN_BYTES.key(), AT_ONCE),
            Map.entry(GroupCoordinatorSettings.OFFSETS_TOPIC_COMPRESSION_CODEC.key(),
                    "committed offsets are written uncompressed"),
            Map.entry(GroupCoordinatorSettings.OFFSETS_LOAD_BUFFER_SIZE.key(), "logs are read in steps of fixed size"),
            Map.entry(BrokerSettings.BACKGROUND_THREADS.key(), LOOPS),
            Map.entry(GroupCoordinatorSettings.GROUP_COORDINATOR_BACKGROUND_THREADS.key(), LOOPS),
            Map.entry(GroupCoordinatorSettings.GROUP_COORDINATOR_THREADS.key(), LOOPS),
            Map.entry(GroupCoordinatorSettings.GROUP_CONSUMER_ASSIGNOR_OFFLOAD_ENABLE.key(), LOOPS),
            Map.entry(BrokerSettings.NUM_NETWORK_THREADS.key(), LOOPS),
            Map.entry(BrokerSettings.NUM_RECOVERY_THREADS_PER_DATA_DIR.key(),
                    "logs are opened by the num.io.threads threads"),
            Map.entry(ReplicationSettings.NUM_REPLICA_ALTER_LOG_DIRS_THREADS.key(), LOOPS),
            Map.entry(QuorumSettings.INTERNAL_METADATA_DELETE_DELAY_MILLIS.key(),
                    "metadata files are deleted immediately"),
            Map.entry(QuorumSettings.INTERNAL_METADATA_LOG_SEGMENT_BYTES.key(), "metadata.log.segment.bytes counts"),
            Map.entry(QuorumSettings.CONTROLLER_QUORUM_ELECTION_BACKOFF_MAX_MS.key(),
                    "the next election begins after controller.quorum.election.timeout.ms"),
            Map.entry(BrokerSettings.EARLY_START_LISTENERS.key(),
                    "controller listeners open first, and the others once the node is ready"),
            Map.entry("socket.connection.setup.timeout.",
                    "a connection attempt times out with the request that waits for it")));

    /// The broker settings that Apache Kafka lets change at runtime, and that a running node does not follow.
    private static final IgnoredSettings AT_RUNTIME = IgnoredSettings.NONE
            .and("a node reads it only from its configuration file, when it starts",
                    BrokerSettings.NUM_IO_THREADS, BrokerSettings.METRIC_REPORTERS,
                    AccessSettings.PRINCIPAL_BUILDER_CLASS, AccessSettings.SASL_MECHANISM_INTER_BROKER_PROTOCOL,
                    SecuritySettings.SASL_LOGIN_REFRESH_WINDOW_FACTOR, TieringSettings.REMOTE_LOG_READER_THREADS,
                    TieringSettings.REMOTE_LOG_MANAGER_COPIER_THREAD_POOL_SIZE,
                    TieringSettings.REMOTE_LOG_MANAGER_EXPIRATION_THREAD_POOL_SIZE,
                    TieringSettings.REMOTE_LOG_MANAGER_FOLLOWER_THREAD_POOL_SIZE)
            .and("the listeners of the configuration file keep the file's value, and only added ones take this one",
                    AccessSettings.SASL_ENABLED_MECHANISMS, AccessSettings.SASL_KERBEROS_PRINCIPAL_TO_LOCAL_RULES,
                    AccessSettings.SSL_CLIENT_AUTH);

    /// Every setting of [TopicSettings] has an effect.
    public static final IgnoredSettings TOPIC = IgnoredSettings.NONE;

    /// The settings of [GroupSettings] that have no effect.
    public static final IgnoredSettings GROUP = IgnoredSettings.NONE
            .and(LOOPS, GroupSettings.CONSUMER_ASSIGNOR_OFFLOAD_ENABLE, GroupSettings.SHARE_ASSIGNOR_OFFLOAD_ENABLE,
                    GroupSettings.STREAMS_ASSIGNOR_OFFLOAD_ENABLE)
            .and(NO_WARM_UP, GroupSettings.STREAMS_NUM_WARMUP_REPLICAS)
            .and("streams groups always use the sticky assignor", GroupSettings.STREAMS_ASSIGNOR_NAME);

    private WithoutEffect() {}

    /// A sentence for each setting without effect that a change of the metadata has set on a topic, a group or a
    /// broker.
    public static List<String> warnings(ClusterDelta delta) {
        var warnings = new ArrayList<String>();
        for (ConfigResource resource : delta.configs()) {
            Map<String, String> before = delta.before().config(resource).toMap();
            delta.after().config(resource).toMap().forEach((key, value) -> {
                String why = listOf(resource).why(key);
                if (why.isEmpty() && resource.type() == ConfigResource.BROKER) why = AT_RUNTIME.why(key);
                if (why.isEmpty() || Objects.equals(value, before.get(key))) return;
                warnings.add(key + " of " + named(resource) + " has no effect: " + why + ".");
            });
        }
        return warnings;
    }

    private static IgnoredSettings listOf(ConfigResource resource) {
        return switch (resource.type()) {
            case ConfigResource.TOPIC -> TOPIC;
            case ConfigResource.GROUP -> GROUP;
            case ConfigResource.BROKER -> BROKER;
            default -> IgnoredSettings.NONE;
        };
    }

    private static String named(ConfigResource resource) {
        return switch (resource.type()) {
            case ConfigResource.TOPIC -> "topic " + resource.name();
            case ConfigResource.GROUP -> "group " + Printable.of(resource.name());
            default -> resource.name().isEmpty() ? "all brokers" : "broker " + resource.name();
        };
    }

    /// Why a broker setting has no effect; empty if it has one.
    public static String why(String key) {
        return BROKER.why(key);
    }

    /// The values that a development node gives itself are not the operator's, and are left out.
    static List<String> warnings(Settings settings) {
        return BROKER.warnings(settings,
                each -> !settings.text(each).orElse("").equals(NodeSettings.DEVELOPMENT.get(each.key())));
    }
}
