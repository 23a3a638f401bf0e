package moldau.backup;

import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import moldau.backup.ClusterState.Acl;
import moldau.backup.ClusterState.GroupOffsets;
import moldau.backup.ClusterState.Offset;
import moldau.backup.ClusterState.Quota;
import moldau.backup.ClusterState.Settings;
import moldau.backup.ClusterState.User;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.wire.Errors;
import moldau.wire.inventory.StateKind;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.AlterClientQuotasResponse;
import moldau.wire.message.AlterShareGroupOffsetsRequest;
import moldau.wire.message.AlterUserScramCredentialsRequest;
import moldau.wire.message.AlterUserScramCredentialsResponse;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;

/// Writes group offsets, settings, users, quotas and ACLs into a cluster. What the cluster refuses is reported, and
/// the rest goes on.
final class StateRestore {
    private static final int ACLS_PER_REQUEST = 5_000;

    private final Admin admin;
    private final List<String> failures = Collections.synchronizedList(new ArrayList<>());

    StateRestore(Admin admin) {
        this.admin = admin;
    }

    /// A sentence for each thing that was not restored.
    List<String> failures() {
        return failures;
    }

    /// @param ends where each restored partition ends. A consumer that began beyond the end would reset its offset.
    /// @return how many groups got offsets
    int groups(List<GroupOffsets> groups, Map<TopicPartition, Long> ends) {
        List<GroupOffsets> wanted = groups.stream().filter(each -> !within(each, ends).isEmpty()).toList();
        var commits = new HashMap<String, Map<TopicPartition, Offset>>();
        wanted.stream().filter(each -> !each.isShare()).forEach(each -> commits.put(each.group(), within(each, ends)));
        Set<String> done = BulkCommits.commit(admin.links(), commits);
        var arrival = new TopicArrival(admin.links());
        List<GroupOffsets> others = wanted.stream().filter(each -> !done.contains(each.group())).toList();
        List<Boolean> areWritten = Workers.map(admin, others, Workers.WAITING_THREADS, group -> {
            Map<TopicPartition, Offset> offsets = within(group, ends);
            Runnable write = group.isShare() ? () -> share(group.group(), offsets, ends) : () -> commit(group, offsets);
            return attempt("The offsets of group " + group.group(), () -> arrival.run(write));
        });
        return done.size() + Collections.frequency(areWritten, true);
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

    private void share(String group, Map<TopicPartition, Offset> starts, Map<TopicPartition, Long> ends) {
        var rows = new TreeMap<TopicPartition, AlterShareGroupOffsetsRequest.Partition>();
        starts.forEach((at, it) -> rows.put(at, new AlterShareGroupOffsetsRequest.Partition(at.partition(), it.offset(),
                Base64.getDecoder().decode(Objects.toString(it.state(), "")), ends.get(at))));
        for (Refused each : admin.groups().shares().alterStates(group, rows).values()) if (each != null) throw each;
        rows.values().removeIf(each -> each.state().length == 0);
        if (rows.isEmpty()) return;
        // Read the state back: a coordinator of an older release stores the start offsets, and silently ignores the
        // delivery state.
        admin.groups().shares().states(group).forEach((at, now) -> {
            if (!rows.containsKey(at) || now.state() != null) return;
            failures.add("Group " + group + " will get finished records of " + at + " again, because a broker runs an"
                    + " older release. Upgrade it, and restore with --only offsets");
        });
    }

    private void commit(GroupOffsets group, Map<TopicPartition, Offset> wanted) {
        var offsets = new TreeMap<TopicPartition, OffsetAndMetadata>();
        wanted.forEach((at, it) -> offsets.put(at, new OffsetAndMetadata(it.offset(), it.metadata())));
        admin.groups().commitOffsets(group.group(), offsets).forEach((partition, error) -> Refused.check(error,
                "partition " + partition, error == Errors.UNKNOWN_MEMBER_ID ? "the group has active members" : null));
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
            case BROKER_DEFAULTS -> () -> settings(Admin.BROKER, state, "The default settings of brokers");
            case GROUP_SETTINGS -> () -> settings(Admin.GROUP, state, "The settings of group ");
            case USERS -> () -> attempt("The credentials of users", () -> users(state.users()));
            case QUOTAS -> () -> attempt("The quotas", () -> Portions.of(state.quotas()).forEach(this::quotas));
            case ACLS -> () -> attempt("The ACLs", () -> acls(state.acls()));
            // The first three are restored topic by topic, and a backup has none of the others.
            case TOPICS, SCHEMAS, GROUPS, BROKER_SETTINGS, PASSWORDS, CLIENT_METRICS, DELEGATION_TOKENS, DELETED_TOPICS,
                    MIRRORS, SESSIONS, NODES -> () -> {};
        };
    }

    /// @param what precedes the resource's name in a failure
    private void settings(byte type, StateChanges state, String what) {
        var wanted = new TreeMap<String, Map<String, String>>();
        for (Settings each : state.settings()) {
            boolean isOfType = type == (each.group() == null ? Admin.BROKER : Admin.GROUP);
            if (isOfType) wanted.put(Objects.toString(each.group(), ""), each.configs());
        }
        new BulkAdmin(admin).alter(type, wanted, false, (name, why) -> failed(what + name, why));
    }

    /// A request may name a user only once, so each mechanism has its own.
    private void users(List<User> users) {
        var alike = users.stream().collect(Collectors.groupingBy(User::mechanism, TreeMap::new, Collectors.toList()));
        for (List<User> some : alike.values().stream().flatMap(each -> Portions.of(each).stream()).toList()) {
            var request = AlterUserScramCredentialsRequest.DEFAULT
                    .withUpsertions(some.stream().map(StateRestore::upsertion).toList());
            for (var each : admin.links().askAny(request, AlterUserScramCredentialsResponse.class).results()) {
                attempt("The credentials of user " + each.user(),
                        () -> Refused.check(each.errorCode(), "user " + each.user(), each.errorMessage()));
            }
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
        var request = new AlterClientQuotasRequest(quotas.stream().map(StateRestore::entry).toList(), false);
        for (var each : admin.links().askAny(request, AlterClientQuotasResponse.class).entries()) {
            var entity = new TreeMap<String, String>();
            each.entity().forEach(it -> entity.put(it.entityType(), it.entityName()));
            attempt("The quota of " + entity, () -> Refused.check(each.errorCode(), "quota", each.errorMessage()));
        }
    }

    private static AlterClientQuotasRequest.Entry entry(Quota quota) {
        return new AlterClientQuotasRequest.Entry(
                quota.entity().entrySet().stream()
                        .map(it -> new AlterClientQuotasRequest.Entity(it.getKey(), it.getValue())).toList(),
                quota.limits().entrySet().stream()
                        .map(it -> new AlterClientQuotasRequest.Operation(it.getKey(), it.getValue(), false)).toList());
    }

    private void acls(List<Acl> acls) {
        for (List<Acl> some : acls.stream().gather(Gatherers.windowFixed(ACLS_PER_REQUEST)).toList()) {
            var request = new CreateAclsRequest(some.stream().map(it -> new CreateAclsRequest.Creation(
                    (byte) it.resourceType(), it.resourceName(), (byte) it.patternType(), it.principal(), it.host(),
                    (byte) it.operation(), (byte) it.permission())).toList());
            for (var each : admin.links().askAny(request, CreateAclsResponse.class).results()) {
                Refused.check(each.errorCode(), "ACL", each.errorMessage());
            }
        }
    }

    private boolean attempt(String what, Runnable step) {
        try {
            step.run();
            return true;
        } catch (Refused e) {
            failed(what, e);
            return false;
        }
    }

    private void failed(String what, Refused why) {
        failures.add(what + " could not be restored: " + why.getMessage());
    }
}
