package moldau.backup;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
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
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;

/// Writes group offsets, settings, users, quotas and ACLs into a cluster. What the cluster refuses is reported, and
/// the rest goes on.
final class StateRestore {
    private static final int ACLS_PER_REQUEST = 5_000;

    private final Admin admin;
    private final List<String> failures = new ArrayList<>();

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
        int count = 0;
        var arrival = new TopicArrival(admin.links());
        for (GroupOffsets group : groups) {
            var offsets = new TreeMap<TopicPartition, Offset>();
            for (Offset each : group.offsets()) {
                var partition = new TopicPartition(each.topic(), each.partition());
                if (!ends.containsKey(partition)) continue;
                assert ends.get(partition) >= 0 : partition + " has no end";
                offsets.put(partition, each.at(Math.min(each.offset(), ends.get(partition))));
            }
            if (offsets.isEmpty()) continue;
            Runnable write = group.isShare() ? () -> share(group.group(), offsets, ends) : () -> commit(group, offsets);
            if (attempt("The offsets of group " + group.group(), () -> arrival.run(write))) count++;
        }
        return count;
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
            case BROKER_DEFAULTS ->
                    () -> state.settings().stream().filter(it -> it.group() == null).forEach(this::settings);
            case GROUP_SETTINGS ->
                    () -> state.settings().stream().filter(it -> it.group() != null).forEach(this::settings);
            case USERS -> () -> users(state.users());
            case QUOTAS -> () -> state.quotas().forEach(it -> attempt("The quota of " + it.entity(), () -> quota(it)));
            case ACLS -> () -> attempt("The ACLs", () -> acls(state.acls()));
            // The first three are restored topic by topic, and a backup has none of the others.
            case TOPICS, SCHEMAS, GROUPS, BROKER_SETTINGS, PASSWORDS, CLIENT_METRICS, DELEGATION_TOKENS, DELETED_TOPICS,
                    MIRRORS, SESSIONS, NODES -> () -> {};
        };
    }

    private void settings(Settings settings) {
        var changes = new ArrayList<Admin.ConfigOp>();
        settings.configs().forEach((key, value) -> changes.add(new Admin.ConfigOp(key, Admin.ConfigOp.SET, value)));
        if (settings.group() == null) {
            attempt("The default settings of brokers", () -> admin.alterConfigs(Admin.BROKER, "", changes));
        } else {
            attempt("The settings of group " + settings.group(),
                    () -> admin.alterConfigs(Admin.GROUP, settings.group(), changes));
        }
    }

    private void users(List<User> users) {
        Base64.Decoder base64 = Base64.getDecoder();
        for (User each : users) {
            var upsertion = AlterUserScramCredentialsRequest.Upsertion.DEFAULT.withName(each.name())
                    .withMechanism((byte) each.mechanism()).withIterations(each.iterations())
                    .withSalt(base64.decode(each.salt())).withStoredKey(base64.decode(each.storedKey()))
                    .withServerKey(base64.decode(each.serverKey()));
            attempt("The credentials of user " + each.name(), () -> admin.users().alter(
                    AlterUserScramCredentialsRequest.DEFAULT.withUpsertions(List.of(upsertion))));
        }
    }

    private void quota(Quota quota) {
        var entry = new AlterClientQuotasRequest.Entry(
                quota.entity().entrySet().stream()
                        .map(it -> new AlterClientQuotasRequest.Entity(it.getKey(), it.getValue())).toList(),
                quota.limits().entrySet().stream()
                        .map(it -> new AlterClientQuotasRequest.Operation(it.getKey(), it.getValue(), false)).toList());
        var answer = admin.links().askAny(new AlterClientQuotasRequest(List.of(entry), false),
                AlterClientQuotasResponse.class).entries().getFirst();
        Refused.check(answer.errorCode(), "quota", answer.errorMessage());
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
            failures.add(what + " could not be restored: " + e.getMessage());
            return false;
        }
    }
}
