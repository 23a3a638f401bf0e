package moldau.backup;

import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.backup.ClusterState.Acl;
import moldau.backup.ClusterState.Quota;
import moldau.backup.ClusterState.Settings;
import moldau.backup.ClusterState.User;
import moldau.client.Refused;
import moldau.client.engine.admin.AclRow;
import moldau.client.engine.admin.AdminAcls;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.inventory.StateKind;
import moldau.wire.message.DescribeAclsResponse;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.DescribeUserScramCredentialsResponse;
import moldau.wire.message.MetadataResponse;

/// Reads a cluster's state, by its [StateKind]s. [UncopiedState] names the kinds that no copy has.
public final class Inventory {
    /// Sources of a setting, as DescribeConfigs numbers them.
    static final byte OF_TOPIC = 1;
    static final byte OF_ALL_BROKERS = 3;
    static final byte OF_GROUP = 8;
    /// The filter that matches every ACL.
    private static final byte ANY = 1;
    private static final List<String> CARRIED =
            Stream.concat(CarriedSettings.OF_RECORDS.stream(), CarriedSettings.OF_SAFETY.stream()).toList();
    /// These settings belong to the brokers, mirrors and reassignments of the cluster that was backed up.
    static final Pattern OF_THIS_CLUSTER =
            Pattern.compile("moldau\\.mirror.*|moldau\\.leader\\.epoch\\.min|.*\\.throttled\\.(replicas|rate)"
                    + "|moldau\\.balance\\.((drained|removed)\\.brokers|history)");

    private final ClusterAdmin admin;
    private final Consumer<String> notes;

    /// @param notes gets a sentence for each thing that could not be read
    public Inventory(ClusterAdmin admin, Consumer<String> notes) {
        this.admin = admin;
        this.notes = notes;
    }

    /// Reads the state of these kinds. Topics and schemas are no part of a [ClusterState].
    public ClusterState read(Set<StateKind> kinds) {
        var state = new ClusterState(
                new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (StateKind each : StateKind.values()) if (kinds.contains(each)) reader(each, state).run();
        state.settings().removeIf(each -> each.configs().isEmpty());
        return state;
    }

    private Runnable reader(StateKind kind, ClusterState into) {
        return switch (kind) {
            case BROKER_DEFAULTS -> () -> into.settings().add(brokerDefaults());
            case GROUP_SETTINGS -> () -> into.settings().addAll(groupSettings());
            case USERS -> () -> into.users().addAll(users());
            case QUOTAS -> () -> into.quotas().addAll(quotas());
            case ACLS -> () -> into.acls().addAll(acls());
            case GROUPS -> () -> {
                var groups = new GroupInventory(admin, notes);
                into.groups().addAll(groups.shares());
                into.groups().addAll(groups.committed());
            };
            case TOPICS, SCHEMAS, BROKER_SETTINGS, PASSWORDS, CLIENT_METRICS, DELEGATION_TOKENS, DELETED_TOPICS,
                    MIRRORS, SESSIONS, NODES -> throw new IllegalArgumentException("a ClusterState has no " + kind);
        };
    }

    /// Reads the state that a backup copies, except for topics, schemas and group offsets, which belong to a
    /// [ClusterCut].
    ClusterState readWithoutGroups() {
        Set<StateKind> kinds = EnumSet.complementOf(EnumSet.of(StateKind.TOPICS, StateKind.SCHEMAS, StateKind.GROUPS));
        kinds.removeIf(each -> each.inBackup() != StateKind.Fate.COPIED);
        try {
            return read(kinds);
        } catch (Refused e) {
            if (e.code() != Errors.UNSUPPORTED_VERSION) throw e;
            throw BackupFailure.refused("a backup needs Moldau or at least Apache Kafka 4.1, because older brokers"
                    + " cannot list all their settings. Mirror this cluster, and back up the copy");
        }
    }

    /// Returns the names of all groups.
    ///
    /// @throws BackupFailure if some may be missing, because a coordinator has no leader
    public List<String> groupNames() {
        return new GroupInventory(admin, notes).listGroups().stream().map(each -> each.groupId()).toList();
    }

    /// Whether a setting is left out, because it would mean nothing in another cluster.
    public static boolean isOfThisCluster(String key) {
        return OF_THIS_CLUSTER.matcher(key).matches();
    }

    /// Returns a topic's replication factor and settings, without its partitions.
    public static Manifest.Topic topic(MetadataResponse.Topic topic, List<DescribeConfigsResponse.Config> configs) {
        int replicas = CarriedSettings.replicationFactor(topic);
        return new Manifest.Topic(topic.name(), topic.topicId().toString(), replicas, own(configs, OF_TOPIC),
                inherited(configs), List.of());
    }

    /// The settings that come from `source`. Brokers do not return the values of passwords.
    static Map<String, String> own(List<DescribeConfigsResponse.Config> configs, byte source) {
        var own = new TreeMap<String, String>();
        for (DescribeConfigsResponse.Config each : configs) {
            boolean isOwn = each.configSource() == source && each.value() != null;
            if (isOwn && !isOfThisCluster(each.name())) own.put(each.name(), each.value());
        }
        return own;
    }

    /// The [CarriedSettings] that the topic does not set itself.
    static Map<String, String> inherited(List<DescribeConfigsResponse.Config> configs) {
        var inherited = new TreeMap<String, String>();
        for (DescribeConfigsResponse.Config each : configs) {
            boolean isInherited = each.configSource() != OF_TOPIC && each.value() != null;
            if (isInherited && CARRIED.contains(each.name())) inherited.put(each.name(), each.value());
        }
        return inherited;
    }

    private Settings brokerDefaults() {
        return new Settings(null, own(admin.configs().of(AdminConfigs.BROKER, "", null), OF_ALL_BROKERS));
    }

    private List<Settings> groupSettings() {
        var described = admin.configs().describe(AdminConfigs.GROUP, admin.configs().configured(AdminConfigs.GROUP),
                null).await();
        return described.all().entrySet().stream()
                .map(each -> new Settings(each.getKey(), own(each.getValue(), OF_GROUP))).toList();
    }

    List<Acl> acls() {
        DescribeAclsResponse answer = admin.acls().describeRequest(AclRow.ANY).await();
        if (answer.errorCode() == Errors.SECURITY_DISABLED) return List.of();
        return AdminAcls.listed(answer).stream().map(it -> new Acl(it.resourceType(), it.resourceName(),
                it.patternType(), it.principal(), it.host(), it.operation(), it.permissionType())).toList();
    }

    private List<User> users() {
        Base64.Encoder base64 = Base64.getEncoder();
        var users = new ArrayList<User>();
        for (DescribeUserScramCredentialsResponse.User user : admin.users().withKeys()) {
            for (DescribeUserScramCredentialsResponse.Credential it : user.credentialInfos()) {
                if (it.storedKey().length == 0) {
                    notes.accept("User " + user.user() + " is left out, because the broker does not return its keys.");
                    break;
                }
                users.add(new User(user.user(), it.mechanism(), it.iterations(), base64.encodeToString(it.salt()),
                        base64.encodeToString(it.storedKey()), base64.encodeToString(it.serverKey())));
            }
        }
        return users;
    }

    private List<Quota> quotas() {
        return admin.quotas().all().entrySet().stream()
                .map(each -> new Quota(new TreeMap<>(each.getKey()), new TreeMap<>(each.getValue()))).toList();
    }
}
