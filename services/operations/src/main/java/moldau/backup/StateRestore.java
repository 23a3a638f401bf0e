package moldau.backup;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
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
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.AlterClientQuotasResponse;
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
            var offsets = new TreeMap<TopicPartition, OffsetAndMetadata>();
            for (Offset each : group.offsets()) {
                var partition = new TopicPartition(each.topic(), each.partition());
                if (!ends.containsKey(partition)) continue;
                assert ends.get(partition) >= 0 : partition + " has no end";
                offsets.put(partition,
                        new OffsetAndMetadata(Math.min(each.offset(), ends.get(partition)), each.metadata()));
            }
            if (offsets.isEmpty()) continue;
            if (attempt("The offsets of group " + group.group(), () -> arrival.run(() -> commit(group, offsets)))) {
                count++;
            }
        }
        return count;
    }

    private void commit(GroupOffsets group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        if (group.isShare()) {
            var starts = new TreeMap<TopicPartition, Long>();
            offsets.forEach((partition, at) -> starts.put(partition, at.offset()));
            for (Refused each : admin.groups().shares().alterOffsets(group.group(), starts).values()) {
                if (each != null) throw each;
            }
            return;
        }
        admin.groups().commitOffsets(group.group(), offsets).forEach((partition, error) -> Refused.check(error,
                "partition " + partition, error == Errors.UNKNOWN_MEMBER_ID ? "the group has active members" : null));
    }

    /// The defaults of brokers come before the records, because they may say how long records are kept.
    void settings(StateChanges state) {
        state.settings().forEach(this::settings);
    }

    /// ACLs come last, because they may take permissions from the user who restores.
    void access(StateChanges state) {
        users(state.users());
        for (Quota each : state.quotas()) attempt("The quota of " + each.entity(), () -> quota(each));
        if (!state.acls().isEmpty()) attempt("The ACLs", () -> acls(state.acls()));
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
