package moldau.broker.config;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import moldau.state.cluster.ConfigResource;

/// Values that are fine each but not together, beyond listeners and quorum.
final class NodeChecks {
    private static final long MIB = 1 << 20;
    private static final int CODEC_LAST = 4;

    private final Settings settings;
    private final List<String> complaints;
    private final List<String> warnings;

    NodeChecks(Settings settings, List<String> complaints, List<String> warnings) {
        this.settings = settings;
        this.complaints = complaints;
        this.warnings = warnings;
    }

    void check(List<String> logDirs) {
        checkTopicDefaults();
        checkQuorum();
        checkReplication();
        checkCleaner();
        checkConnections();
        checkGroups();
        checkDirs(logDirs);
        checkEarlyListeners();
        TierStoreSettings.check(settings, complaints, warnings);
        checkUnsupported();
        warnings.addAll(cleanerRanges());
    }

    /// What a broker cannot run with, as far as dynamic settings can cause it.
    ///
    /// @return complaints, the first mistake first
    static List<String> complaints(Settings settings) {
        var checks = new NodeChecks(settings, new ArrayList<>(), new ArrayList<>());
        checks.checkTopicDefaults();
        checks.checkCleaner();
        checks.checkConnections();
        checks.complaints.addAll(checks.cleanerRanges());
        return checks.complaints;
    }

    /// Many settings of a broker take more values than the setting of a topic that inherits them.
    private void checkTopicDefaults() {
        require(TopicDefaults.retentionMs(settings) != 0,
                "A retention time of 0 would delete all records. Set log.retention.ms to 1 or more, or to -1 to keep"
                        + " records for ever.");
        TopicDefaults.inherited(settings).forEach((key, text) -> {
            String complaint = StoredValues.complaint(ConfigResource.TOPIC, key, text);
            require(complaint.isEmpty(), "Topics cannot inherit " + TopicDefaults.synonym(key) + ". " + complaint);
        });
    }

    private void checkQuorum() {
        List.of(QuorumSettings.CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS, QuorumSettings.CONTROLLER_QUORUM_FETCH_TIMEOUT_MS,
                QuorumSettings.CONTROLLER_QUORUM_REQUEST_TIMEOUT_MS, QuorumSettings.BROKER_HEARTBEAT_INTERVAL_MS,
                QuorumSettings.BROKER_SESSION_TIMEOUT_MS, QuorumSettings.METADATA_LOG_SEGMENT_MS)
                .forEach(each -> requireAtLeast(each, 1));
        long heartbeat = settings.get(QuorumSettings.BROKER_HEARTBEAT_INTERVAL_MS);
        long session = settings.get(QuorumSettings.BROKER_SESSION_TIMEOUT_MS);
        if (heartbeat * 2 > session) {
            warnings.add("broker.heartbeat.interval.ms (" + heartbeat + " ms) should be at most "
                    + "half "
                    + "of broker.session.timeout.ms (" + session + " ms): a single late heartbeat "
                    + "fences the broker.");
        }
    }

    private void checkReplication() {
        int waitMs = settings.get(ReplicationSettings.REPLICA_FETCH_WAIT_MAX_MS);
        require(settings.get(ReplicationSettings.REPLICA_SOCKET_TIMEOUT_MS) >= waitMs,
                "replica.fetch.wait.max.ms must not be greater than replica.socket.timeout.ms, or idle followers would"
                        + " time out.");
        require(settings.get(ReplicationSettings.REPLICA_LAG_TIME_MAX_MS) >= waitMs,
                "replica.fetch.wait.max.ms must not be greater than replica.lag.time.max.ms, or waiting followers would"
                        + " leave the ISR.");
    }

    private void checkCleaner() {
        if (!settings.get(BrokerLogSettings.LOG_CLEANER_ENABLE)) return;
        int threads = settings.get(BrokerLogSettings.LOG_CLEANER_THREADS);
        require(threads == 0 || settings.get(BrokerLogSettings.LOG_CLEANER_DEDUPE_BUFFER_SIZE) / threads > MIB,
                "log.cleaner.dedupe.buffer.size must be more than 1 MiB for each cleaner, and log.cleaner.threads"
                + " is " + threads
                        + ".");
    }

    /// A node starts with such values in its file, and takes the nearest that work.
    private List<String> cleanerRanges() {
        var found = new ArrayList<String>();
        double loadFactor = settings.get(BrokerLogSettings.LOG_CLEANER_IO_BUFFER_LOAD_FACTOR);
        if (loadFactor <= 0 || loadFactor > 1) {
            found.add("log.cleaner.io.buffer.load.factor must be above 0 and at most 1, not " + loadFactor + ".");
        }
        if (settings.get(BrokerLogSettings.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND) <= 0) {
            found.add("log.cleaner.io.max.bytes.per.second must be above 0. Remove it to compact without a limit.");
        }
        return found;
    }

    private void checkConnections() {
        String overrides = settings.get(BrokerSettings.MAX_CONNECTIONS_PER_IP_OVERRIDES);
        if (!overrides.isBlank()) {
            for (String each : overrides.split(",")) {
                require(each.strip().matches(".+:-?\\d{1,9}"),
                        "max.connections.per.ip.overrides must be a list of host:number, but contains '" + each.strip()
                                + "'");
            }
        }
        require(settings.get(BrokerSettings.MAX_CONNECTIONS_PER_IP) > 0 || !overrides.isEmpty(),
                "max.connections.per.ip=0 would let nobody connect. List the hosts that may connect in"
                + " max.connections.per.ip.overrides.");
    }

    private void checkGroups() {
        int codec = settings.get(GroupCoordinatorSettings.OFFSETS_TOPIC_COMPRESSION_CODEC);
        require(codec >= 0 && codec <= CODEC_LAST,
                "offsets.topic.compression.codec must be from 0 to " + CODEC_LAST + ", not " + codec + ".");
        List.of(GroupCoordinatorSettings.GROUP_INITIAL_REBALANCE_DELAY_MS,
                GroupCoordinatorSettings.GROUP_MIN_SESSION_TIMEOUT_MS,
                GroupCoordinatorSettings.OFFSET_METADATA_MAX_BYTES).forEach(each -> requireAtLeast(each, 0));
        requireAtLeast(GroupCoordinatorSettings.GROUP_MAX_SESSION_TIMEOUT_MS,
                settings.get(GroupCoordinatorSettings.GROUP_MIN_SESSION_TIMEOUT_MS));
        require(settings.get(GroupCoordinatorSettings.GROUP_COORDINATOR_REBALANCE_PROTOCOLS)
                .contains("classic"), "group.coordinator.rebalance.protocols must include classic.");
        complaints.addAll(GroupBounds.complaints(settings));
        String assignors = ConsumerGroupConfigs.complaint(settings);
        require(assignors.isEmpty(), assignors);
    }

    private void checkDirs(List<String> logDirs) {
        Set<String> strangers =
                new HashSet<>(settings.get(BrokerSettings.CORDONED_LOG_DIRS));
        if (strangers.equals(Set.of("*"))) return;
        strangers.removeAll(logDirs);
        require(strangers.isEmpty(), "cordoned.log.dirs names " + String.join(",", strangers)
                + ", but can name only directories of log.dirs.");
    }

    private void checkEarlyListeners() {
        Optional<List<String>> early = settings.find(BrokerSettings.EARLY_START_LISTENERS);
        if (early.isEmpty()) return;
        List<String> names = settings.get(BrokerSettings.CONTROLLER_LISTENER_NAMES);
        List<String> listeners = settings.get(BrokerSettings.LISTENERS);
        for (String name : early.get()) {
            boolean known = names.contains(name)
                    || listeners.stream().anyMatch(text -> text.startsWith(name + "://"));
            require(known, "early.start.listeners names " + name + ". Add that listener to listeners, or remove it.");
        }
    }

    /// What a file may ask for and this version does not have: better said at start than missed.
    private void checkUnsupported() {
        warnings.addAll(WithoutEffect.warnings(settings));
        warnings.addAll(PluginSettings.warnings(settings));
        warnings.addAll(Protection.warnings(settings));
        var persister = ShareGroupSettings.GROUP_SHARE_PERSISTER_CLASS_NAME;
        if (!settings.get(persister).equals(persister.preset())) {
            warnings.add(persister.key()
                    + " cannot select a class: the state of share groups is always stored in its internal topic.");
        }
    }

    private void requireAtLeast(Setting<? extends Number> setting, long least) {
        long value = settings.get(setting).longValue();
        require(value >= least, setting.key() + " must be at least " + least + ", not " + value + ".");
    }

    private void require(boolean holds, String complaint) {
        if (!holds) complaints.add(complaint);
    }
}
