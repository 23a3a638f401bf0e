package moldau.backup;

import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import moldau.backup.ClusterState.Acl;
import moldau.backup.ClusterState.GroupOffsets;
import moldau.backup.ClusterState.Offset;
import moldau.backup.ClusterState.Quota;
import moldau.backup.ClusterState.Settings;
import moldau.backup.ClusterState.User;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AclRow;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminQuotas;
import moldau.client.engine.admin.BulkCall;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.Committed;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.CredentialChange;
import moldau.client.engine.admin.KeyedResults;
import moldau.wire.Errors;
import moldau.wire.inventory.StateKind;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.AlterShareGroupOffsetsRequest;
import moldau.wire.message.AlterUserScramCredentialsRequest;

/// Writes group offsets, settings, users, quotas and ACLs into a cluster. What the cluster refuses is reported, and
/// the rest goes on.
final class StateRestore {
    private static final int ACLS_PER_REQUEST = 5_000;

    private final ClusterAdmin admin;
    private final List<String> failures = new ArrayList<>();

    StateRestore(ClusterAdmin admin) {
        this.admin = admin;
    }

    /// A sentence for each thing that was not restored.
    List<String> failures() {
        return failures;
    }

    /// @param ends where each restored partition ends. A consumer that began beyond the end would reset its offset.
    /// @return how many groups got offsets
    int groups(List<GroupOffsets> groups, Map<TopicPartition, Long> ends) {
        var commits = new TreeMap<String, Map<TopicPartition, Offset>>();
        var shares = new TreeMap<String, Map<TopicPartition, AlterShareGroupOffsetsRequest.Partition>>();
        for (GroupOffsets each : groups) {
            Map<TopicPartition, Offset> offsets = within(each, ends);
            if (offsets.isEmpty()) continue;
            if (each.isShare()) shares.put(each.group(), shareRows(offsets, ends));
            else commits.put(each.group(), offsets);
        }
        write(commits, some -> admin.groupOffsets().commit(some, it -> new Committed(it.offset(), -1, it.metadata())));
        write(shares, some -> admin.shareOffsets().alterStates(some).checkedBy((_, refusals) -> {
            if (!refusals.isEmpty()) throw refusals.firstEntry().getValue();
        }));
        checkStates(shares);
        return commits.size() + shares.size();
    }

    /// Writes the offsets of groups, and waits for coordinators that have not heard of a new topic yet.
    ///
    /// @param groups loses those that are refused
    private <V> void write(Map<String, V> groups, Function<Map<String, V>, BulkCall<String, Void>> call) {
        var left = new TreeMap<>(groups);
        var refusals = new TreeMap<String, Refused>();
        admin.waiting().upTo(admin.timeoutMs()).until(() -> {
            KeyedResults<String, Void> results = call.apply(left).await();
            left.keySet().removeIf(group -> {
                Refused why = refusals.compute(group, (_, _) -> refusal(() -> results.get(group)));
                return why == null || why.code() != Errors.UNKNOWN_TOPIC_OR_PARTITION;
            });
            return left.isEmpty();
        });
        refusals.forEach((group, why) -> failed("The offsets of group " + group,
                why.code() == Errors.UNKNOWN_MEMBER_ID ? "the group has active members" : why.getMessage()));
        groups.keySet().removeAll(refusals.keySet());
    }

    private static Map<TopicPartition, Offset> within(GroupOffsets group, Map<TopicPartition, Long> ends) {
        var offsets = new TreeMap<TopicPartition, Offset>();
        for (Offset each : group.offsets()) {
            var partition = new TopicPartition(each.topic(), each.partition());
            if (!ends.containsKey(partition)) continue;
            assert ends.get(partition) >= 0 : partition + " has no end";
            offsets.put(partition, each.at(Math.min(each.offset(), ends.get(partition))));
        }
        return offsets;
    }

    private static Map<TopicPartition, AlterShareGroupOffsetsRequest.Partition> shareRows(
            Map<TopicPartition, Offset> starts, Map<TopicPartition, Long> ends) {
        var rows = new TreeMap<TopicPartition, AlterShareGroupOffsetsRequest.Partition>();
        starts.forEach((at, it) -> rows.put(at, new AlterShareGroupOffsetsRequest.Partition(at.partition(), it.offset(),
                Base64.getDecoder().decode(Objects.toString(it.state(), "")), ends.get(at))));
        return rows;
    }

    /// Reads the states back: a coordinator of Apache Kafka stores the start offsets, and silently ignores the
    /// delivery state.
    private void checkStates(Map<String, Map<TopicPartition, AlterShareGroupOffsetsRequest.Partition>> written) {
        List<String> groups = written.keySet().stream()
                .filter(each -> written.get(each).values().stream().anyMatch(it -> it.state().length > 0)).toList();
        var states = admin.shareOffsets().states(groups).await();
        for (String group : groups) {
            attempt("The offsets of group " + group, () -> states.get(group).forEach((at, now) -> {
                var row = written.get(group).get(at);
                if (row == null || row.state().length == 0 || now.state() != null) return;
                failures.add("Group " + group + " will get finished records of " + at + " again, because a broker"
                        + " runs Apache Kafka. Replace it, and restore with --only offsets");
            }));
        }
    }

    /// Restores settings. This precedes the records, because the brokers' defaults may determine their retention.
    void settings(StateChanges state) {
        for (StateKind each : StateKind.values()) if (each.compareTo(StateKind.TOPICS) < 0) writer(each, state).run();
    }

    /// Restores users, quotas and ACLs, which follows the records.
    void access(StateChanges state) {
        for (StateKind each : StateKind.values()) if (each.compareTo(StateKind.TOPICS) > 0) writer(each, state).run();
    }

    private Runnable writer(StateKind kind, StateChanges state) {
        return switch (kind) {
            case BROKER_DEFAULTS -> () -> settings(AdminConfigs.BROKER, state, "The default settings of brokers");
            case GROUP_SETTINGS -> () -> settings(AdminConfigs.GROUP, state, "The settings of group ");
            case USERS -> () -> {
                attempt("The ACLs of removed users", () -> acls(state.keptAcls()));
                users(state.users());
            };
            case QUOTAS -> () -> quotas(state.quotas());
            case ACLS -> () -> attempt("The ACLs", () -> acls(state.acls()));
            // The first three are restored topic by topic, and a backup has none of the others.
            case TOPICS, SCHEMAS, GROUPS, BROKER_SETTINGS, PASSWORDS, CLIENT_METRICS, DELEGATION_TOKENS, DELETED_TOPICS,
                    MIRRORS, SESSIONS, NODES -> () -> {};
        };
    }

    /// @param what precedes the resource's name in a failure
    private void settings(byte type, StateChanges state, String what) {
        var wanted = new TreeMap<String, List<ConfigOp>>();
        for (Settings each : state.settings()) {
            boolean isOfType = type == (each.group() == null ? AdminConfigs.BROKER : AdminConfigs.GROUP);
            if (isOfType) wanted.put(Objects.toString(each.group(), ""), TopicOrders.changes(each.configs()));
        }
        var results = admin.configs().alter(type, wanted, false).await();
        wanted.keySet().forEach(name -> attempt(what + name, () -> results.get(name)));
    }

    /// A request may name a user only once, so each mechanism has its own.
    private void users(List<User> users) {
        var byMechanism = new TreeMap<Integer, Map<String, User>>();
        users.forEach(it -> byMechanism.computeIfAbsent(it.mechanism(), _ -> new TreeMap<>()).put(it.name(), it));
        for (Map<String, User> some : byMechanism.values()) {
            var call = admin.users().alter(some.keySet(), name -> CredentialChange.of(upsertion(some.get(name))));
            KeyedResults<String, Void> results = call.await();
            some.keySet().forEach(name -> attempt("The credentials of user " + name, () -> results.get(name)));
        }
    }

    private static AlterUserScramCredentialsRequest.Upsertion upsertion(User user) {
        Base64.Decoder base64 = Base64.getDecoder();
        return AlterUserScramCredentialsRequest.Upsertion.DEFAULT.withName(user.name())
                .withMechanism((byte) user.mechanism()).withIterations(user.iterations())
                .withSalt(base64.decode(user.salt())).withStoredKey(base64.decode(user.storedKey()))
                .withServerKey(base64.decode(user.serverKey()));
    }

    private void quotas(List<Quota> quotas) {
        var changes = new LinkedHashMap<Quota, List<AlterClientQuotasRequest.Operation>>();
        quotas.forEach(each -> changes.put(each, each.limits().entrySet().stream()
                .map(it -> AdminQuotas.change(it.getKey(), it.getValue())).toList()));
        var results = admin.quotas().alter(changes, Quota::entity, false).await();
        quotas.forEach(each -> attempt("The quota of " + each.entity(), () -> results.get(each)));
    }

    private void acls(List<Acl> acls) {
        admin.acls().create(acls, it -> new AclRow((byte) it.resourceType(), it.resourceName(), (byte) it.patternType(),
                it.principal(), it.host(), (byte) it.operation(), (byte) it.permission()))
                .limitedTo(ACLS_PER_REQUEST, _ -> 1).await().all();
    }

    private void attempt(String what, Runnable step) {
        if (refusal(step) instanceof Refused why) failed(what, why.getMessage());
    }

    /// @return null if the step succeeds
    private static Refused refusal(Runnable step) {
        try {
            step.run();
            return null;
        } catch (Refused e) {
            return e;
        }
    }

    private void failed(String what, String why) {
        failures.add(what + " could not be restored: " + why);
    }
}
