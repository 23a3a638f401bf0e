package moldau.broker.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import moldau.base.settings.UpdateMode;
import moldau.state.cluster.Problem;
import moldau.wire.Errors;

/// Whether dynamic settings may stand on one broker or on all (KIP-226). Keys nobody declared are
/// let in: they may belong to a plug-in.
final class BrokerChecks {
    /// Stores of keys and certificates belong to one listener each.
    private static final Set<String> STORES = Stream.of(
            SecuritySettings.SSL_KEY_PASSWORD, SecuritySettings.SSL_KEYSTORE_CERTIFICATE_CHAIN,
            SecuritySettings.SSL_KEYSTORE_KEY, SecuritySettings.SSL_KEYSTORE_LOCATION,
            SecuritySettings.SSL_KEYSTORE_PASSWORD, SecuritySettings.SSL_KEYSTORE_TYPE,
            SecuritySettings.SSL_TRUSTSTORE_CERTIFICATES, SecuritySettings.SSL_TRUSTSTORE_LOCATION,
            SecuritySettings.SSL_TRUSTSTORE_PASSWORD, SecuritySettings.SSL_TRUSTSTORE_TYPE)
            .map(Setting::key).collect(Collectors.toUnmodifiableSet());

    private static final List<Setting<Integer>> THREADS = List.of(
            BrokerSettings.NUM_IO_THREADS, BrokerSettings.NUM_NETWORK_THREADS,
            BrokerSettings.BACKGROUND_THREADS, ReplicationSettings.NUM_REPLICA_FETCHERS,
            BrokerSettings.NUM_RECOVERY_THREADS_PER_DATA_DIR);

    /// What a listener may have of its own while all brokers are meant.
    private static final Set<String> FOR_LISTENERS_OF_ALL = Set.of(
            BrokerSettings.MAX_CONNECTIONS.key(), BrokerSettings.MAX_CONNECTION_CREATION_RATE.key(),
            BrokerSettings.NUM_NETWORK_THREADS.key());

    /// What a listener that is open may be told.
    private static final Set<String> FREE =
            Stream.concat(STORES.stream(), FOR_LISTENERS_OF_ALL.stream()).collect(Collectors.toUnmodifiableSet());

    private BrokerChecks() {}

    /// @param isOwn whether it is about the node that `layers` are of: others' listeners are for them to check
    /// @param layers as they are now
    /// @param isForAll set for all brokers, not for one
    /// @param after all that would be set there
    static Problem check(ConfigLayers layers, boolean isForAll, boolean isOwn, Map<String, String> after) {
        String complaint = complaint(layers, isForAll, new TreeMap<>(after));
        if (complaint.isEmpty() && isOwn) {
            complaint = ListenerChecks.complaint(layers.effective().given(),
                    layers.supposing(false, after).effective().given(), FREE);
        }
        return complaint.isEmpty() ? Problem.NONE : new Problem(Errors.INVALID_REQUEST, complaint);
    }

    private static String complaint(
            ConfigLayers layers, boolean isForAll, TreeMap<String, String> after) {
        List<String> keys = keys(after, BrokerChecks::isFixed);
        if (!keys.isEmpty()) return "Cannot update these configs dynamically: " + keys;
        keys = keys(after, STORES::contains);
        if (!keys.isEmpty()) {
            return "These security configs can be dynamically updated only per-listener using the "
                    + "listener prefix: " + keys;
        }
        keys = isForAll ? keys(after, BrokerChecks::isPerBroker) : List.of();
        if (!keys.isEmpty()) {
            return "Cannot update these configs at default cluster level, broker id must be "
                    + "specified: " + keys;
        }
        for (Map.Entry<String, String> set : after.entrySet()) {
            Setting<?> setting = ConfigLayers.settingOf(set.getKey());
            if (setting != null
                    && setting.read(set.getValue()) instanceof Setting.Reading.Bad<?> bad) {
                return bad.complaint();
            }
        }
        for (String key : keys(after, BrokerChecks::isMaxConnections)) {
            if (after.get(key).strip().equals("0")) return "Invalid max.connections 0";
        }
        Settings before = layers.effective();
        Settings wanted = layers.supposing(isForAll, after).effective();
        List<String> open = new ArrayList<>(Protection.missing(wanted));
        open.removeAll(Protection.missing(before));
        return open.isEmpty() ? conflict(before, wanted) : open.getFirst();
    }

    private static List<String> keys(Map<String, String> after, Predicate<String> which) {
        List<String> keys = new ArrayList<>();
        for (String key : after.keySet()) {
            if (which.test(key)) keys.add(key);
        }
        return keys;
    }

    private static boolean isFixed(String key) {
        return BrokerSettings.TABLE.has(key)
                && BrokerSettings.TABLE.get(key).traits().updateMode() == UpdateMode.READ_ONLY;
    }

    private static boolean isPerBroker(String key) {
        String plain = ConfigLayers.withoutListener(key);
        if (!plain.equals(key)) return !FOR_LISTENERS_OF_ALL.contains(plain);
        Setting<?> setting = ConfigLayers.settingOf(key);
        return setting != null && setting.traits().updateMode() == UpdateMode.PER_BROKER;
    }

    private static boolean isMaxConnections(String key) {
        return ConfigLayers.withoutListener(key).equals(BrokerSettings.MAX_CONNECTIONS.key());
    }

    private static String conflict(Settings before, Settings after) {
        for (Setting<Integer> threads : THREADS) {
            int old = before.get(threads);
            int wanted = after.get(threads);
            String bound = wanted > old * 2 ? "not be greater than double"
                    : wanted < old / 2 ? "be at least half" : "";
            if (!bound.isEmpty()) {
                return "Dynamic thread count update validation failed for " + threads.key() + "="
                        + wanted + ", value should " + bound + " the current value " + old;
            }
        }
        List<String> complaints = NodeChecks.complaints(after);
        if (!complaints.isEmpty()) return complaints.getFirst();
        int cleaners = before.get(BrokerLogSettings.LOG_CLEANER_THREADS);
        int wanted = after.get(BrokerLogSettings.LOG_CLEANER_THREADS);
        if (wanted < 1) return "Log cleaner threads should be at least 1";
        if (wanted < cleaners / 2) {
            return "Log cleaner threads cannot be reduced to less than half the current value "
                    + cleaners;
        }
        if (wanted > cleaners * 2) {
            return "Log cleaner threads cannot be increased to more than double the current value "
                    + cleaners;
        }
        long localMs = after.get(BrokerLogSettings.LOG_LOCAL_RETENTION_MS);
        long keptMs = TopicDefaults.retentionMs(after);
        if (keptMs != -1 && localMs > keptMs) {
            return tooMuch(BrokerLogSettings.LOG_LOCAL_RETENTION_MS.key(), localMs,
                    BrokerLogSettings.LOG_RETENTION_MS.key(), keptMs);
        }
        long localBytes = after.get(BrokerLogSettings.LOG_LOCAL_RETENTION_BYTES);
        long keptBytes = after.get(BrokerLogSettings.LOG_RETENTION_BYTES);
        if (keptBytes > -1 && localBytes > keptBytes) {
            return tooMuch(
                    BrokerLogSettings.LOG_LOCAL_RETENTION_BYTES.key(), localBytes,
                    BrokerLogSettings.LOG_RETENTION_BYTES.key(), keptBytes);
        }
        return "";
    }

    private static String tooMuch(String key, long value, String bound, long limit) {
        return "Invalid value " + value + " for configuration " + key
                + ": Value must not be more than " + bound + " property value: " + limit;
    }
}
