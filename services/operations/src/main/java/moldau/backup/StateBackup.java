package moldau.backup;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import moldau.backup.ClusterState.Acl;
import moldau.backup.ClusterState.GroupOffsets;
import moldau.backup.ClusterState.Offset;
import moldau.backup.ClusterState.Quota;
import moldau.backup.ClusterState.Settings;
import moldau.backup.ClusterState.User;
import moldau.client.Admin;
import moldau.client.Groups;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.DescribeAclsRequest;
import moldau.wire.message.DescribeAclsResponse;
import moldau.wire.message.DescribeClientQuotasRequest;
import moldau.wire.message.DescribeClientQuotasResponse;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.DescribeUserScramCredentialsResponse;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.MetadataResponse;

/// Reads a cluster's group offsets, settings, ACLs, users and quotas.
final class StateBackup {
    /// Sources of a setting, as DescribeConfigs numbers them.
    static final byte OF_TOPIC = 1;
    private static final byte OF_ALL_BROKERS = 3;
    private static final byte OF_GROUP = 8;
    private static final String OFFSETS = "__consumer_offsets";
    /// The filter that matches every ACL.
    private static final byte ANY = 1;
    private static final List<String> KEEPING = List.of("cleanup.policy", "retention.ms", "retention.bytes");
    /// These settings belong to the brokers, mirrors and reassignments of the cluster that was backed up.
    private static final Pattern OF_THIS_CLUSTER =
            Pattern.compile("moldau\\.mirror.*|moldau\\.leader\\.epoch\\.min|.*\\.throttled\\.(replicas|rate)"
                    + "|moldau\\.balance\\.((drained|removed)\\.brokers|history)");

    private final Admin admin;
    private final Links links;
    private final Consumer<String> notes;

    StateBackup(Admin admin, Consumer<String> notes) {
        this.admin = admin;
        this.links = admin.links();
        this.notes = notes;
    }

    ClusterState read() {
        return new ClusterState(groups(), settings(), acls(), users(), quotas());
    }

    ClusterState readWithoutGroups() {
        return new ClusterState(List.of(), settings(), acls(), users(), quotas());
    }

    /// The settings that come from `source`. Brokers do not return the values of passwords.
    static Map<String, String> own(List<DescribeConfigsResponse.Config> configs, byte source) {
        var own = new TreeMap<String, String>();
        for (DescribeConfigsResponse.Config each : configs) {
            boolean isOwn = each.configSource() == source && each.value() != null;
            if (isOwn && !OF_THIS_CLUSTER.matcher(each.name()).matches()) own.put(each.name(), each.value());
        }
        return own;
    }

    /// The settings that decide which records a topic keeps, where the topic does not set them itself.
    static Map<String, String> inherited(List<DescribeConfigsResponse.Config> configs) {
        var inherited = new TreeMap<String, String>();
        for (DescribeConfigsResponse.Config each : configs) {
            boolean isInherited = each.configSource() != OF_TOPIC && each.value() != null;
            if (isInherited && KEEPING.contains(each.name())) inherited.put(each.name(), each.value());
        }
        return inherited;
    }

    private List<GroupOffsets> groups() {
        var groups = new ArrayList<GroupOffsets>();
        for (ListGroupsResponse.Group group : listGroups()) {
            boolean isShare = "share".equalsIgnoreCase(group.groupType());
            Map<TopicPartition, Groups.Committed> committed = isShare
                    ? shareStarts(group.groupId()) : admin.groups().committed(group.groupId());
            List<Offset> offsets = new TreeMap<>(committed).entrySet().stream()
                    .filter(it -> it.getValue().offset() >= 0)
                    .map(it -> new Offset(it.getKey().topic(), it.getKey().partition(), it.getValue().offset(),
                            Objects.requireNonNullElse(it.getValue().metadata(), "")))
                    .toList();
            if (!offsets.isEmpty()) groups.add(new GroupOffsets(group.groupId(), isShare, offsets));
        }
        return groups;
    }

    /// A share group reads a partition that was added to its topic from the first record, but has no offset there until
    /// a member has seen it. Without one, the restored group would begin at the end.
    ///
    /// @return with -1 where the group has not begun
    private Map<TopicPartition, Groups.Committed> shareStarts(String group) {
        var starts = new TreeMap<TopicPartition, Groups.Committed>();
        admin.groups().shares().offsets(group, null)
                .forEach((partition, it) -> starts.put(partition, new Groups.Committed(it.start(), -1, "")));
        for (String name : starts.keySet().stream().map(TopicPartition::topic).distinct().toList()) {
            if (!(admin.topic(name) instanceof MetadataResponse.Topic topic)) continue;
            for (int i = 0; i < topic.partitions().size(); i++) {
                starts.putIfAbsent(new TopicPartition(name, i), new Groups.Committed(0, -1, ""));
            }
        }
        return starts;
    }

    /// A backup without the groups of one coordinator would look complete, so it waits for all of them. No broker
    /// lists the groups of a partition that has no leader, or whose leader changes between two answers.
    private List<ListGroupsResponse.Group> listGroups() {
        long deadlineMs = links.nowMs() + links.timeoutMs();
        while (true) {
            RuntimeException failure;
            try {
                Map<Integer, Lead> before = coordinators();
                List<ListGroupsResponse.Group> groups = listLoadedGroups();
                String doubt = whyIncomplete(before, coordinators());
                if (before.isEmpty() && !groups.isEmpty()) {
                    notes.accept("Groups may be missing, because this user may not describe " + OFFSETS + ".");
                }
                if (doubt == null) return groups;
                failure = BackupFailure.refused("the backup would lack groups, because " + doubt);
            } catch (Unreachable e) {
                failure = e;
            }
            if (links.nowMs() >= deadlineMs || !links.pause()) throw failure;
        }
    }

    /// The groups of the coordinators that run, which must have loaded them.
    List<ListGroupsResponse.Group> listLoadedGroups() {
        long deadlineMs = links.nowMs() + links.timeoutMs();
        while (true) {
            try {
                return admin.groups().list(List.of(), List.of());
            } catch (Refused e) {
                boolean mayPass = e.code() == Errors.COORDINATOR_LOAD_IN_PROGRESS;
                if (!mayPass || links.nowMs() >= deadlineMs || !links.pause()) throw e;
            }
        }
    }

    /// @param broker -1 if the partition has no leader
    record Lead(int broker, int epoch) {}

    private Map<Integer, Lead> coordinators() {
        var leads = new TreeMap<Integer, Lead>();
        admin.topics().stream().filter(each -> each.name().equals(OFFSETS)).flatMap(each -> each.partitions().stream())
                .forEach(it -> leads.put(it.partitionIndex(), new Lead(it.leaderId(), it.leaderEpoch())));
        return leads;
    }

    /// @return null if every partition of the offsets topic had the same leader before and after groups were listed
    static String whyIncomplete(Map<Integer, Lead> before, Map<Integer, Lead> after) {
        for (var each : after.entrySet()) {
            if (each.getValue().broker() < 0) return OFFSETS + "-" + each.getKey() + " has no leader";
        }
        return before.equals(after) ? null : "the leaders of " + OFFSETS + " keep changing";
    }

    private List<Settings> settings() {
        var all = new ArrayList<Settings>();
        all.add(new Settings(null, own(admin.configs(Admin.BROKER, "", null), OF_ALL_BROKERS)));
        for (String group : admin.configured(Admin.GROUP)) {
            all.add(new Settings(group, own(admin.configs(Admin.GROUP, group, null), OF_GROUP)));
        }
        all.removeIf(each -> each.configs().isEmpty());
        return all;
    }

    List<Acl> acls() {
        var answer = links.askAny(
                new DescribeAclsRequest(ANY, null, ANY, null, null, ANY, ANY), DescribeAclsResponse.class);
        if (answer.errorCode() == Errors.SECURITY_DISABLED) return List.of();
        Refused.check(answer.errorCode(), "the ACLs", answer.errorMessage());
        return answer.resources().stream().flatMap(on -> on.acls().stream().map(it -> new Acl(on.resourceType(),
                on.resourceName(), on.patternType(), it.principal(), it.host(), it.operation(), it.permissionType())))
                .toList();
    }

    private List<User> users() {
        var answer = links.askAny(DescribeUserScramCredentialsRequest.DEFAULT.withIncludeKeys(true),
                DescribeUserScramCredentialsResponse.class);
        Refused.check(answer.errorCode(), "the credentials of users", answer.errorMessage());
        Base64.Encoder base64 = Base64.getEncoder();
        var users = new ArrayList<User>();
        for (DescribeUserScramCredentialsResponse.User user : answer.results()) {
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
        var answer = links.askAny(DescribeClientQuotasRequest.DEFAULT, DescribeClientQuotasResponse.class);
        Refused.check(answer.errorCode(), "the quotas", answer.errorMessage());
        var quotas = new ArrayList<Quota>();
        for (DescribeClientQuotasResponse.Entry each : answer.entries()) {
            var quota = new Quota(new TreeMap<>(), new TreeMap<>());
            each.entity().forEach(it -> quota.entity().put(it.entityType(), it.entityName()));
            each.values().forEach(it -> quota.limits().put(it.key(), it.value()));
            quotas.add(quota);
        }
        return quotas;
    }
}
