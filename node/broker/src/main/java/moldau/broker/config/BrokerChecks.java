package moldau.broker.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import moldau.base.settings.UpdateMode;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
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
            BrokerSettings.NUM_RECOVERY_THREADS_PER_DATA_DIR, BrokerLogSettings.LOG_CLEANER_THREADS);

    /// What a listener may have of its own while all brokers are meant.
    private static final Set<String> FOR_LISTENERS_OF_ALL = Set.of(
            BrokerSettings.MAX_CONNECTIONS.key(), BrokerSettings.MAX_CONNECTION_CREATION_RATE.key(),
            BrokerSettings.NUM_NETWORK_THREADS.key());

    /// What a listener that is open may be told.
    private static final Set<String> FREE =
            Stream.concat(STORES.stream(), FOR_LISTENERS_OF_ALL.stream()).collect(Collectors.toUnmodifiableSet());

    private BrokerChecks() {}

    /// Checks a change as every broker will resolve it, as far as the controller can know: with that broker's dynamic
    /// settings, and with this node's file in place of its own.
    ///
    /// @param file this node's settings without any dynamic ones
    /// @param resource one broker, or all
    /// @param after all that would be set on `resource`
    static Problem check(
            ConfigLayers file, int nodeId, ClusterImage image, ConfigResource resource, Map<String, String> after) {
        boolean isForAll = resource.equals(ConfigResource.ALL_BROKERS);
        Map<String, String> all = image.config(ConfigResource.ALL_BROKERS).toMap();
        boolean isOwn = resource.equals(ConfigResource.broker(nodeId));
        String complaint = misplaced(isForAll, new TreeMap<>(after));
        if (complaint.isEmpty()) {
            Map<String, String> itsFile = isOwn ? file.effective().given() : Map.of();
            complaint = ClientAuth.complaintOfChange(image, resource, itsFile, after);
        }
        for (Map<String, String> own : isForAll ? overrides(image) : List.of(image.config(resource).toMap())) {
            if (!complaint.isEmpty()) break;
            ConfigLayers before = file.with(all, own);
            ConfigLayers wanted = isForAll ? file.with(after, own) : file.with(all, after);
            complaint = complaint(before, wanted);
            // The listeners of another broker depend on its file.
            if (complaint.isEmpty() && isOwn) {
                complaint = ListenerChecks.complaint(
                        file.effective().given(), before.effective().given(), wanted.effective().given(), FREE);
            }
        }
        return complaint.isEmpty() ? Problem.NONE : new Problem(Errors.INVALID_REQUEST, complaint);
    }

    /// The different sets of dynamic settings that brokers have of their own. The first is that of a new broker.
    private static Collection<Map<String, String>> overrides(ClusterImage image) {
        var overrides = new LinkedHashSet<Map<String, String>>();
        overrides.add(Map.of());
        for (var each : image.brokers()) {
            var own = new TreeMap<>(image.config(ConfigResource.broker(each.getKey())).toMap());
            // Throttles conflict with nothing, and would make every broker a case of its own.
            own.keySet().removeIf(ReplicationSettings.THROTTLES::has);
            overrides.add(own);
        }
        return overrides;
    }

    private static String misplaced(boolean isForAll, TreeMap<String, String> after) {
        List<String> keys = keys(after, StoredValues::isReadOnly);
        // Apache Kafka's integration tests match on this text.
        if (!keys.isEmpty()) return "Cannot update these configs dynamically: " + keys;
        keys = keys(after, STORES::contains);
        if (!keys.isEmpty()) {
            return "Keys and certificates belong to one listener. Put listener.name.<name>. in front of "
                    + String.join(", ", keys) + ".";
        }
        keys = isForAll ? keys(after, BrokerChecks::isPerBroker) : List.of();
        return keys.isEmpty() ? ""
                : String.join(", ", keys) + " cannot be set for all brokers at once. Name the id of one broker.";
    }

    private static String complaint(ConfigLayers before, ConfigLayers after) {
        String complaint = firstNew(before.passedOver(), after.passedOver()).map(PassedOver::why).orElse("");
        if (!complaint.isEmpty()) return complaint;
        Settings was = before.effective();
        Settings wanted = after.effective();
        return firstNew(Protection.missing(was), Protection.missing(wanted))
                .or(() -> firstNew(conflicts(was), conflicts(wanted)))
                .orElseGet(() -> leap(was, wanted));
    }

    /// What was wrong before does not stand in the way of a change, which may be the first step of its repair.
    private static <T> Optional<T> firstNew(List<T> before, List<T> after) {
        return after.stream().filter(each -> !before.contains(each)).findFirst();
    }

    private static List<String> keys(Map<String, String> after, Predicate<String> which) {
        return after.keySet().stream().filter(which).toList();
    }

    private static boolean isPerBroker(String key) {
        String plain = ConfigLayers.withoutListener(key);
        if (!plain.equals(key)) return !FOR_LISTENERS_OF_ALL.contains(plain);
        Setting<?> setting = ConfigLayers.settingOf(key);
        return setting != null && setting.traits().updateMode() == UpdateMode.PER_BROKER;
    }

    /// As in Apache Kafka, a number of threads is at most doubled or halved at a time, which stops typing errors.
    private static String leap(Settings before, Settings after) {
        for (Setting<Integer> threads : THREADS) {
            long old = before.get(threads);
            long wanted = after.get(threads);
            long least = Math.max(1, old / 2);
            long most = Math.max(1, old * 2);
            if (wanted != old && (wanted < least || wanted > most)) {
                return threads.key() + " cannot go from " + old + " to " + wanted + " in one step. Choose a value from "
                        + least + " to " + most + ".";
            }
        }
        return "";
    }

    /// Pairs that a broker could run with, but that cannot both be meant.
    private static List<String> conflicts(Settings settings) {
        var found = new ArrayList<>(GroupBounds.complaints(settings));
        atMost(settings, BrokerLogSettings.LOG_LOCAL_RETENTION_MS, BrokerLogSettings.LOG_RETENTION_MS,
                TopicDefaults.retentionMs(settings), found);
        atMost(settings, BrokerLogSettings.LOG_LOCAL_RETENTION_BYTES, BrokerLogSettings.LOG_RETENTION_BYTES,
                settings.get(BrokerLogSettings.LOG_RETENTION_BYTES), found);
        atMost(settings, BrokerLogSettings.LOG_CLEANER_MIN_COMPACTION_LAG_MS,
                BrokerLogSettings.LOG_CLEANER_MAX_COMPACTION_LAG_MS,
                settings.get(BrokerLogSettings.LOG_CLEANER_MAX_COMPACTION_LAG_MS), found);
        return found;
    }

    /// @param limit the value of `bound`; negative for no limit
    private static void atMost(
            Settings settings, Setting<Long> setting, Setting<Long> bound, long limit, List<String> to) {
        long value = settings.get(setting);
        boolean isUnlimited = value == -1;
        if (limit < 0 || value <= limit && !isUnlimited) return;
        to.add(setting.key() + " (" + value + (isUnlimited ? ", no limit" : "") + ") must not be greater than "
                + bound.key() + " (" + limit + ").");
    }
}
