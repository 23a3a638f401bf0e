package moldau.broker.config;

import static moldau.base.settings.Setting.ofBoolean;
import static moldau.base.settings.Setting.ofClass;
import static moldau.base.settings.Setting.ofInt;
import static moldau.base.settings.Setting.ofList;
import static moldau.base.settings.Setting.ofLong;
import static moldau.base.settings.Setting.ofPassword;
import static moldau.base.settings.Setting.ofString;
import static moldau.base.settings.Setting.ofUnsetList;

import java.util.List;
import moldau.base.Loops;
import moldau.base.settings.Secret;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;

/// All settings of a node, under the names of `server.properties`.
///
/// This class declares what a node is and how it is reached; the other parts have a class each, and
/// [#TABLE] holds them all. What a running node uses comes from [NodeSettings].
public final class BrokerSettings {
    public static final SettingTable TABLE = new SettingTable()
            .include(AccessSettings.TABLE)
            .include(AuditSettings.TABLE)
            .include(BalanceSettings.TABLE)
            .include(GroupCoordinatorSettings.TABLE)
            .include(BrokerLogSettings.TABLE)
            .include(OidcSettings.TABLE)
            .include(QuorumSettings.TABLE)
            .include(ReplicationSettings.TABLE)
            .include(ShareGroupSettings.TABLE)
            .include(TieringSettings.TABLE)
            .include(TopicSettings.INHERITANCE.nodeSettings())
            .include(TransactionSettings.TABLE);

    public static final Setting<List<String>> ADVERTISED_LISTENERS =
            TABLE.add(ofUnsetList("advertised.listeners").someItems().high()
                    .note("The addresses that are advertised to clients, where they differ from `listeners`."));
    public static final Setting<String> ALTER_CONFIG_POLICY_CLASS_NAME =
            TABLE.add(ofClass("alter.config.policy.class.name").low()
                    .note("A policy that may refuse changes of settings."));
    public static final Setting<Boolean> AUTO_CREATE_TOPICS_ENABLE =
            TABLE.add(ofBoolean("auto.create.topics.enable", true).high()
                    .note("Whether asking for a topic that is not there creates it."));
    public static final Setting<Integer> BACKGROUND_THREADS =
            TABLE.add(ofInt("background.threads", 10).atLeast(1).high().clusterWide()
                    .note("Threads for work that is not urgent."));
    public static final Setting<Integer> BROKER_ID =
            TABLE.add(ofInt("broker.id", -1).high()
                    .note("The older name of `node.id`."));
    public static final Setting<String> BROKER_RACK =
            TABLE.add(ofString("broker.rack")
                    .note("The rack of this broker; replicas are spread over racks."));
    public static final Setting<String> CLIENT_QUOTA_CALLBACK_CLASS =
            TABLE.add(ofClass("client.quota.callback.class").low()
                    .note("A plug-in that computes client quotas."));
    public static final Setting<List<String>> CONFIG_PROVIDERS =
            TABLE.add(ofList("config.providers").low().clusterWide()
                    .note("Names of plug-ins that fill in values of settings."));
    public static final Setting<Long> CONNECTIONS_MAX_IDLE_MS =
            TABLE.add(ofLong("connections.max.idle.ms", 600_000)
                    .note("A connection without traffic for this long is closed."));
    public static final Setting<List<String>> CONTROLLER_LISTENER_NAMES =
            TABLE.add(ofUnsetList("controller.listener.names").someItems().high().required()
                    .note("Names of the listeners controllers are reached at, the preferred one "
                            + "first."));
    public static final Setting<List<String>> CORDONED_LOG_DIRS =
            TABLE.add(ofList("cordoned.log.dirs").perBroker()
                    .note("Log directories that get no new partitions; `*` means all."));
    public static final Setting<String> CREATE_TOPIC_POLICY_CLASS_NAME =
            TABLE.add(ofClass("create.topic.policy.class.name").low()
                    .note("A policy that may refuse new topics."));
    public static final Setting<Integer> DEFAULT_REPLICATION_FACTOR =
            TABLE.add(ofInt("default.replication.factor", 1)
                    .note("Replicas of a topic that is created without a number of them. Unless it is set, a topic "
                            + "gets one for each broker, up to three, and gains them as brokers arrive."));
    public static final Setting<Integer> DELETE_RECORDS_PURGATORY_PURGE_INTERVAL_REQUESTS =
            TABLE.add(ofInt("delete.records.purgatory.purge.interval.requests", 1)
                    .note("Answered record deletions that may pile up before they are swept out."));
    public static final Setting<Boolean> DELETE_TOPIC_ENABLE =
            TABLE.add(ofBoolean("delete.topic.enable", true).high()
                    .note("Whether topics can be deleted."));
    public static final Setting<List<String>> EARLY_START_LISTENERS =
            TABLE.add(ofUnsetList("early.start.listeners").high()
                    .note("Listeners that open before the authorizer is ready; controller "
                            + "listeners if unset."));
    public static final Setting<Integer> FETCH_MAX_BYTES =
            TABLE.add(ofInt("fetch.max.bytes", 57_671_680).atLeast(1_024)
                    .note("Most bytes in one fetch response, except for a single larger batch."));
    public static final Setting<Integer> FETCH_PURGATORY_PURGE_INTERVAL_REQUESTS =
            TABLE.add(ofInt("fetch.purgatory.purge.interval.requests", 1_000)
                    .note("Answered fetches that may pile up before they are swept out."));
    public static final Setting<String> INTER_BROKER_LISTENER_NAME =
            TABLE.add(ofString("inter.broker.listener.name")
                    .note("The listener brokers use among themselves; exclusive with "
                            + "`security.inter.broker.protocol`."));
    public static final Setting<Integer> KAFKA_METRICS_POLLING_INTERVAL_SECS =
            TABLE.add(ofInt("kafka.metrics.polling.interval.secs", 10).atLeast(1).low()
                    .note("How often reporters of the older metrics are polled."));
    public static final Setting<List<String>> KAFKA_METRICS_REPORTERS =
            TABLE.add(ofList("kafka.metrics.reporters").low()
                    .note("Plug-ins that report the older metrics."));
    public static final Setting<String> LISTENER_SECURITY_PROTOCOL_MAP =
            TABLE.add(ofString("listener.security.protocol.map",
                    "SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,"
                            + "SASL_PLAINTEXT:SASL_PLAINTEXT")
                    .low().perBroker()
                    .note("Which security protocol each listener speaks, as `NAME:PROTOCOL`."));
    public static final Setting<List<String>> LISTENERS =
            TABLE.add(ofList("listeners", "PLAINTEXT://:9092").someItems().high().perBroker()
                    .note("Where this node listens, as `NAME://host:port`; no host means all "
                            + "interfaces."));
    public static final Setting<List<String>> LOG_DIR =
            TABLE.add(ofList("log.dir", "/tmp/kafka-logs").someItems().high()
                    .note("Where data is kept, if `log.dirs` is not given."));
    public static final Setting<Long> LOG_DIR_FAILURE_TIMEOUT_MS =
            TABLE.add(ofLong("log.dir.failure.timeout.ms", 30_000).atLeast(1).low()
                    .note("A broker that cannot report a failed log directory for this long "
                            + "stops."));
    public static final Setting<List<String>> LOG_DIRS =
            TABLE.add(ofUnsetList("log.dirs").someItems().high()
                    .note("Directories data is kept in."));
    public static final Setting<Integer> MAX_CONNECTION_CREATION_RATE =
            TABLE.add(ofInt("max.connection.creation.rate", Integer.MAX_VALUE).atLeast(0)
                    .clusterWide()
                    .note("New connections per second."));
    public static final Setting<Integer> MAX_CONNECTIONS =
            TABLE.add(ofInt("max.connections", Integer.MAX_VALUE).atLeast(0).clusterWide()
                    .note("Connections at one time."));
    public static final Setting<Integer> MAX_CONNECTIONS_PER_IP =
            TABLE.add(ofInt("max.connections.per.ip", Integer.MAX_VALUE).atLeast(0).clusterWide()
                    .note("Connections at one time from one address."));
    public static final Setting<String> MAX_CONNECTIONS_PER_IP_OVERRIDES =
            TABLE.add(ofString("max.connections.per.ip.overrides", "").clusterWide()
                    .note("Other limits for some addresses or hosts, as `host:number`."));
    public static final Setting<Integer> MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS =
            TABLE.add(ofInt("max.incremental.fetch.session.cache.slots", 1_000).atLeast(0)
                    .note("Fetch sessions a broker remembers. A broker with several event loops has further room for"
                            + " those of followers."));
    public static final Setting<Integer> MAX_REQUEST_PARTITION_SIZE_LIMIT =
            TABLE.add(ofInt("max.request.partition.size.limit", 2_000).atLeast(1)
                    .note("Most partitions answered in one DescribeTopicPartitions response."));
    public static final Setting<List<String>> METRIC_REPORTERS =
            TABLE.add(ofList("metric.reporters", "org.apache.kafka.common.metrics.JmxReporter")
                    .low().clusterWide()
                    .note("Plug-ins that report metrics."));
    public static final Setting<Integer> METRICS_NUM_SAMPLES =
            TABLE.add(ofInt("metrics.num.samples", 2).atLeast(1).low()
                    .note("Samples kept for each metric."));
    public static final Setting<String> METRICS_RECORDING_LEVEL =
            TABLE.add(ofString("metrics.recording.level", "INFO").low()
                    .note("Least important metrics that are recorded."));
    public static final Setting<Long> METRICS_SAMPLE_WINDOW_MS =
            TABLE.add(ofLong("metrics.sample.window.ms", 30_000).atLeast(1).low()
                    .note("Length of one sample of a metric."));
    public static final Setting<Integer> NODE_ID =
            TABLE.add(ofInt("node.id").atLeast(0).high().required()
                    .note("This node's id in the cluster."));
    public static final Setting<Integer> NUM_IO_THREADS =
            TABLE.add(ofInt("num.io.threads", 8).atLeast(1).high().clusterWide()
                    .note("Threads of each log directory for what may block: fsync, cold reads, deletions, recovery."
                            + " The metadata log and TLS handshakes share as many more."));
    public static final Setting<Integer> NUM_NETWORK_THREADS =
            TABLE.add(ofInt("num.network.threads", 3).atLeast(1).high().clusterWide()
                    .note("Threads that serve connections in Kafka; see `moldau.loops`."));
    public static final Setting<Integer> NUM_PARTITIONS =
            TABLE.add(ofInt("num.partitions", 1).atLeast(1)
                    .note("Partitions of a topic that is created without a number of them."));
    public static final Setting<Integer> NUM_RECOVERY_THREADS_PER_DATA_DIR =
            TABLE.add(ofInt("num.recovery.threads.per.data.dir", 2).atLeast(1).high().clusterWide()
                    .note("Threads per log directory that load and recover logs at start."));
    public static final Setting<List<String>> PROCESS_ROLES =
            TABLE.add(ofUnsetList("process.roles").someItems("broker", "controller").high()
                    .required()
                    .note("What this node is: `broker`, `controller` or both."));
    public static final Setting<Integer> PRODUCER_PURGATORY_PURGE_INTERVAL_REQUESTS =
            TABLE.add(ofInt("producer.purgatory.purge.interval.requests", 1_000)
                    .note("Answered produce requests that may pile up before they are swept out."));
    public static final Setting<Long> QUEUED_MAX_REQUEST_BYTES =
            TABLE.add(ofLong("queued.max.request.bytes", -1)
                    .note("Bytes of requests waiting to be handled; -1 means no limit."));
    public static final Setting<Integer> QUEUED_MAX_REQUESTS =
            TABLE.add(ofInt("queued.max.requests", 500).atLeast(1).high()
                    .note("Requests waiting to be handled."));
    public static final Setting<Integer> QUOTA_WINDOW_NUM =
            TABLE.add(ofInt("quota.window.num", 11).atLeast(1).low()
                    .note("Samples kept to measure client quotas."));
    public static final Setting<Integer> QUOTA_WINDOW_SIZE_SECONDS =
            TABLE.add(ofInt("quota.window.size.seconds", 1).atLeast(1).low()
                    .note("Length of one sample when client quotas are measured."));
    public static final Setting<Integer> REQUEST_TIMEOUT_MS =
            TABLE.add(ofInt("request.timeout.ms", 30_000).high()
                    .note("How long an answer of another node is waited for."));
    public static final Setting<Long> SERVER_MAX_STARTUP_TIME_MS =
            TABLE.add(ofLong("server.max.startup.time.ms", Long.MAX_VALUE).atLeast(0).internal()
                    .note("A node that is not up after this time gives up."));
    public static final Setting<Long> SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS =
            TABLE.add(ofLong("socket.connection.setup.timeout.max.ms", 30_000)
                    .note("Longest wait for a connection to another node, after repeated "
                            + "failures."));
    public static final Setting<Long> SOCKET_CONNECTION_SETUP_TIMEOUT_MS =
            TABLE.add(ofLong("socket.connection.setup.timeout.ms", 10_000)
                    .note("Wait for a connection to another node."));
    public static final Setting<Integer> SOCKET_LISTEN_BACKLOG_SIZE =
            TABLE.add(ofInt("socket.listen.backlog.size", 50).atLeast(1)
                    .note("Connections the kernel may hold until they are accepted."));
    public static final Setting<Integer> SOCKET_RECEIVE_BUFFER_BYTES =
            TABLE.add(ofInt("socket.receive.buffer.bytes", 102_400).high()
                    .note("Receive buffer of accepted sockets. The operating system chooses it unless this is set."));
    public static final Setting<Integer> SOCKET_REQUEST_MAX_BYTES =
            TABLE.add(ofInt("socket.request.max.bytes", 104_857_600).atLeast(1).high()
                    .note("Largest request, up to a quarter of direct memory; larger ones close the connection."));
    public static final Setting<Integer> SOCKET_SEND_BUFFER_BYTES =
            TABLE.add(ofInt("socket.send.buffer.bytes", 102_400).high()
                    .note("Send buffer of accepted sockets. The operating system chooses it unless this is set."));
    public static final Setting<Integer> TELEMETRY_MAX_BYTES =
            TABLE.add(ofInt("telemetry.max.bytes", 1_048_576).atLeast(1).low()
                    .note("Largest package of metrics a client may push."));
    public static final Setting<Boolean> UNSTABLE_API_VERSIONS_ENABLE =
            TABLE.add(ofBoolean("unstable.api.versions.enable", false).high().internal()
                    .note("Whether versions of the protocol still in development are offered."));
    public static final Setting<Boolean> UNSTABLE_FEATURE_VERSIONS_ENABLE =
            TABLE.add(ofBoolean("unstable.feature.versions.enable", false).high().internal()
                    .note("Whether features still in development can be switched on."));

    /// Ours: the default of topics that do not say it themselves.
    public static final Setting<String> MOLDAU_DURABILITY =
            TopicSettings.INHERITANCE.ofNode(TopicSettings.MOLDAU_DURABILITY);

    /// Ours: see `moldau.base.Loops`. Half of the cores if not given.
    /// Its default is a wish: if that port is taken, one of the next will do.
    public static final Setting<String> MOLDAU_HTTP_LISTENERS =
            TABLE.add(ofString("moldau.http.listeners", "http://127.0.0.1:9080").internal()
                    .note("Address of the web console, the schema registry, metrics and health checks; empty turns "
                            + "them off."));
    public static final Setting<Secret> MOLDAU_HTTP_PASSWORD =
            TABLE.add(Setting.ofPassword("moldau.http.password").internal()
                    .note("Password of the user `admin` in the web console of a node without authentication. With it, "
                            + "`moldau.http.listeners` may name a network address, such as a container's."));
    public static final Setting<String> MOLDAU_METRICS_LISTENERS =
            TABLE.add(ofString("moldau.metrics.listeners", "").internal()
                    .note("Another address for metrics and health checks only, such as `http://0.0.0.0:9404`."));
    public static final Setting<String> MOLDAU_METRICS_TOKEN_FILE =
            TABLE.add(ofString("moldau.metrics.token.file", "").internal()
                    .note("File with the bearer token that `/metrics` asks for; it is created if it is missing. If "
                            + "this is empty, a node with logins or ACLs uses `metrics.token` in its metadata log "
                            + "directory."));
    public static final Setting<Boolean> MOLDAU_METRICS_OPEN =
            TABLE.add(ofBoolean("moldau.metrics.open", false).internal()
                    .note("Whether `/metrics` shows the names of topics and groups without a token, also on a node "
                            + "with logins or ACLs."));
    public static final Setting<Integer> MOLDAU_METRICS_LAG_SERIES_MAX =
            TABLE.add(ofInt("moldau.metrics.lag.series.max", 100_000).atLeast(0).internal()
                    .note("Past so many lag series of single partitions on a node, groups without members report only "
                            + "their sums for each topic. A partition has up to four series."));
    public static final Setting<Boolean> MOLDAU_OBSERVER_ENABLE =
            TABLE.add(ofBoolean("moldau.observer.enable", true).clusterWide().internal()
                    .note("Whether brokers count who writes and reads, and log and keep the events of groups, for "
                            + "`moldau clients` and `moldau group explain`."));
    public static final Setting<String> MOLDAU_REGISTRY_LISTENERS =
            TABLE.add(ofString("moldau.registry.listeners", "").internal()
                    .note("Another address for the schema registry only, such as `http://0.0.0.0:8081`. With `http`, "
                            + "anyone who reaches it has the permissions of an unauthenticated client. With `https`, "
                            + "it uses the certificate and the users of the `SASL_SSL` listener."));
    public static final Setting<String> MOLDAU_REST_LISTENERS =
            TABLE.add(ofString("moldau.rest.listeners", "").internal()
                    .note("Address of the REST proxy, such as `http://127.0.0.1:8082`; empty turns it off. With "
                            + "`https`, it uses the certificate and the users of the `SASL_SSL` listener."));
    public static final Setting<String> MOLDAU_REST_ADVERTISED_LISTENERS =
            TABLE.add(ofString("moldau.rest.advertised.listeners", "").internal()
                    .note("URL at which callers reach this node's REST proxy without a load balancer. It begins the "
                            + "`base_uri` of a consumer instance; empty takes the address from the request."));
    public static final Setting<List<String>> MOLDAU_REST_ORIGINS =
            TABLE.add(Setting.ofList("moldau.rest.origins").internal()
                    .note("Origins of the web pages that may use the REST proxy, such as `https://shop.example.com`. "
                            + "`*` allows every page, for requests without a password."));
    public static final Setting<String> MOLDAU_REST_DIALECT =
            TABLE.add(ofString("moldau.rest.dialect", "confluent").oneOf("confluent", "strimzi").internal()
                    .note("Whose error codes and committed offsets the REST proxy's API v2 follows: `confluent` or "
                            + "`strimzi`."));
    public static final Setting<Secret> MOLDAU_CONSOLE_REGISTRY_URL =
            TABLE.add(ofPassword("moldau.console.registry.url").internal()
                    .note("URL of another schema registry that the web console uses to decode records."));
    public static final RouteSettings TO_REMOTE_REGISTRIES =
            RouteSettings.addTo(TABLE, "moldau.remote.registry.", "other schema registries");
    public static final Setting<Integer> MOLDAU_LOOPS =
            TABLE.add(ofInt("moldau.loops").between(1, Loops.COUNT_MAX).internal()
                    .note("Number of event loops, the threads that serve connections and partitions."));

    /// Ours: without it no class is loaded by its name.
    public static final Setting<String> MOLDAU_PLUGINS =
            TABLE.add(ofString("moldau.plugins", "").internal()
                    .note("The directory of plug-ins, with one jar or one directory of jars for each."));

    /// Ours: for clusters that begin with one node and grow.
    public static final Setting<Boolean> MOLDAU_REPLICATION_FITS_CLUSTER =
            TABLE.add(ofBoolean("moldau.replication.fits.cluster", false).internal()
                    .note("Marks a file that 1.0.0 has generated: its replication factors of 3 and its minimums count "
                            + "as not set, and the cluster's topics gain replicas. Do not set it."));

    /// On by default, because a deletion is easily a mistake. The active controller's value counts.
    public static final Setting<Integer> MOLDAU_TOPIC_UNDELETE_HOURS =
            TABLE.add(ofInt("moldau.topic.undelete.hours", 24).between(0, 8760).clusterWide().internal()
                    .note("For how many hours a deleted topic can be undeleted; 0 deletes topics for good."));
    public static final Setting<Integer> MOLDAU_TOPIC_UNDELETE_FREE_PERCENT =
            TABLE.add(ofInt("moldau.topic.undelete.min.free.percent", 10).between(0, 100).clusterWide().internal()
                    .note("When less of a disk is free, deleted topics on it are purged, the oldest first."));

    /// Whoever may create a mirror must not choose which files a broker reads, so this is not dynamic.
    public static final Setting<String> MOLDAU_MIRRORS_CREDENTIALS_DIR =
            TABLE.add(ofString("moldau.mirrors.credentials.dir", "").internal()
                    .note("The directory with the files that mirrors can name with `--credentials-file`."));

    /// The schedule of backups. A client must not choose where a node writes files, so none of these is dynamic.
    public static final Setting<String> MOLDAU_BACKUP_TO =
            TABLE.add(ofString("moldau.backup.to", "").internal()
                    .note("The directory or `s3://bucket/prefix` of scheduled backups; empty for none."));
    public static final Setting<Long> MOLDAU_BACKUP_INTERVAL_MS =
            TABLE.add(ofLong("moldau.backup.interval.ms", 3_600_000).between(1000, 31_536_000_000L).internal()
                    .note("The time between two scheduled backups."));
    public static final Setting<Integer> MOLDAU_BACKUP_KEEP =
            TABLE.add(ofInt("moldau.backup.keep", 48).atLeast(0).internal()
                    .note("How many of the newest backups the schedule keeps; 0 keeps all."));
    public static final Setting<String> MOLDAU_BACKUP_TOPICS =
            TABLE.add(ofString("moldau.backup.topics", ".*").internal()
                    .note("A regular expression for the topics of scheduled backups."));
    public static final Setting<String> MOLDAU_BACKUP_STORE_CONFIG =
            TABLE.add(ofString("moldau.backup.store.config", "").internal()
                    .note("A properties file with the backups' encryption keys and the settings of their bucket."));
    public static final Setting<Boolean> MOLDAU_BACKUP_ALLOW_UNENCRYPTED =
            TABLE.add(ofBoolean("moldau.backup.allow.unencrypted", false).internal()
                    .note("Whether scheduled backups may store users' credentials and the records of encrypted remote"
                            + " storage without a key. If not, a bucket is refused, and a directory raises a"
                            + " warning."));
    public static final Setting<Boolean> MOLDAU_BACKUP_REQUIRE_ENCRYPTION =
            TABLE.add(ofBoolean("moldau.backup.require.encryption", false).internal()
                    .note("Whether the schedule and `moldau backup` refuse to write a backup without a key."));

    /// Ours: see `moldau.broker.upkeep.Scrubber`.
    public static final Setting<Long> MOLDAU_SCRUB_INTERVAL_MS =
            TABLE.add(ofLong("moldau.scrub.interval.ms", 604_800_000).atLeast(1000).internal()
                    .note("How often all logs are read to detect corruption."));

    /// Ours, as above.
    public static final Setting<Long> MOLDAU_SCRUB_BYTES_PER_SECOND =
            TABLE.add(ofLong("moldau.scrub.bytes.per.second", 4_194_304).atLeast(0).internal()
                    .note("Bytes of logs read per second to detect corruption; 0 turns scrubbing off. Unless it"
                            + " is set, a broker reads faster if a round would not end in time."));

    /// Ours, as the next three: what a node warns of, and whom. The address is a secret, as those of chats are.
    public static final Setting<Secret> MOLDAU_WARNINGS_URL =
            TABLE.add(Setting.ofPassword("moldau.warnings.url").internal()
                    .note("A webhook to which the start and the end of each warning are posted as JSON."));
    public static final RouteSettings TO_WEBHOOK = RouteSettings.addTo(TABLE, "moldau.warnings.", "the webhook");
    public static final Setting<String> MOLDAU_WARNINGS_TOPIC =
            TABLE.add(ofString("moldau.warnings.topic", "").internal()
                    .note("A topic to which the beginning and the end of each warning are written; empty for none."));
    public static final Setting<List<String>> MOLDAU_WARNINGS_OFF =
            TABLE.add(ofList("moldau.warnings.off").internal()
                    .note("Warnings to suppress, entirely or for some subjects, such as "
                            + "`certificate-ends,group-falls-behind:test-*`."));
    public static final Setting<Integer> MOLDAU_WARNINGS_DISK_HOURS =
            TABLE.add(ofInt("moldau.warnings.disk.hours", 12).between(1, 720).internal()
                    .note("How many hours before a disk is full the node raises a warning."));

    private BrokerSettings() {}
}
