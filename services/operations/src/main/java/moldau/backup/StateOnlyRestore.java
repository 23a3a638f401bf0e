package moldau.backup;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.backup.ClusterState.Acl;
import moldau.backup.ClusterState.GroupOffsets;
import moldau.backup.ClusterState.Offset;
import moldau.backup.Manifest.Topic;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;

/// A restore of only the group offsets or only the ACLs of a backup. It reads no file of records, and creating it
/// changes nothing.
public final class StateOnlyRestore {
    private final ClusterAdmin admin;
    private final List<String> changes;
    /// Returns how many groups got offsets.
    private final ToIntFunction<StateRestore> write;

    private StateOnlyRestore(ClusterAdmin admin, List<String> changes, ToIntFunction<StateRestore> write) {
        this.admin = admin;
        this.changes = changes;
        this.write = write;
    }

    /// Creates the ACLs that the cluster lacks, and deletes none.
    public static StateOnlyRestore ofAcls(ClusterAdmin admin, RestorePlan plan, Consumer<String> notes) {
        checkTime(plan);
        List<Acl> present = new Inventory(admin, notes).acls();
        var changes = StateChanges.between(ClusterState.ofAcls(present), ClusterState.ofAcls(plan.state().acls()));
        int newer = present.size() - (plan.state().acls().size() - changes.acls().size());
        if (newer > 0) notes.accept("ACLs that the backup does not have, and that stay: " + newer);
        return new StateOnlyRestore(admin, changes.lines(), state -> {
            state.access(changes);
            return 0;
        });
    }

    /// Sets the offsets of groups in topics that exist.
    ///
    /// @param newName of the plan's only topic; null if the topics have their old names
    public static StateOnlyRestore ofOffsets(
            ClusterAdmin admin, RestorePlan plan, String newName, Pattern groups, Consumer<String> notes) {
        checkTime(plan);
        plan.checkNewName(newName);
        plan.gaps().stream().filter(RestorePlan.Gap::isOfOffsets).forEach(each -> notes.accept(each.note()));
        Map<String, String> names = plan.topics().stream()
                .collect(Collectors.toMap(Topic::name, it -> newName == null ? it.name() : newName));
        var offsets = GroupRestore.of(admin,
                plan.state().groups().stream().filter(it -> groups.matcher(it.group()).matches()).toList(), names);
        if (!offsets.active().isEmpty()) {
            throw BackupFailure.refused("group " + offsets.active().getFirst().group() + " has active members. Stop"
                    + " them, or choose other groups with --groups");
        }
        if (offsets.idle().isEmpty()) {
            throw BackupFailure.notFound("backup " + plan.source() + " has no offsets of these groups in these topics");
        }
        Set<String> read = offsets.idle().stream().flatMap(it -> it.offsets().stream()).map(Offset::topic)
                .collect(Collectors.toCollection(TreeSet::new));
        // Setting offsets takes no permission to read a topic's settings.
        Map<String, PresentTopic> present = PresentTopic.findAsPermitted(admin, read);
        for (Topic each : plan.topics()) {
            String name = names.get(each.name());
            if (read.contains(name)) checkTopic(name, present.get(name), each, notes);
        }
        List<TopicPartition> partitions = present.values().stream().flatMap(it -> it.partitions().stream()).toList();
        Map<TopicPartition, Long> starts = admin.offsets().at(partitions, AdminOffsets.EARLIEST);
        Map<TopicPartition, Long> ends = admin.offsets().at(partitions, AdminOffsets.LATEST);
        offsets.idle().forEach(group -> noteLowered(group, ends, notes));
        List<GroupOffsets> raised = offsets.idleFrom(starts, notes);
        offsets.missingSettings(admin, plan.state(), notes).settings().forEach(each -> notes.accept(
                "Group " + each.group() + " has no settings here. The backup has " + each.configs()));
        return new StateOnlyRestore(admin, offsets.lines(), state -> state.groups(raised, ends));
    }

    /// Fails if the backup began after the point in time. Unlike records, offsets and ACLs cannot be filtered by
    /// timestamp.
    private static void checkTime(RestorePlan plan) {
        if (plan.base().startedMs() <= plan.untilMs()) return;
        throw BackupFailure.notFound("no backup began before that time. The first is " + plan.base().id());
    }

    private static void checkTopic(String name, PresentTopic topic, Topic backedUp, Consumer<String> notes) {
        String obstacle = topic == null ? "does not exist"
                : topic.partitions().size() < backedUp.partitions().size() ? "has fewer partitions than in the backup"
                : topic.mirror() != null ? "gets its groups' offsets from a mirror"
                : topic.mark() != null ? "is partly restored" : null;
        if (obstacle != null) {
            throw BackupFailure.refused("topic " + name + " " + obstacle + ". Choose other topics with --topics");
        }
        if (topic.id().toString().equals(backedUp.id())) return;
        notes.accept("Topic " + name + " is not the one that was backed up. The offsets fit only if it was restored or"
                + " mirrored from that one.");
    }

    private static void noteLowered(GroupOffsets group, Map<TopicPartition, Long> ends, Consumer<String> notes) {
        for (Offset each : group.offsets()) {
            var partition = new TopicPartition(each.topic(), each.partition());
            if (each.offset() <= ends.getOrDefault(partition, Long.MAX_VALUE)) continue;
            notes.accept("Group " + group.group() + " was at offset " + each.offset() + " of " + partition
                    + ", and gets the partition's end, " + ends.get(partition) + ".");
        }
    }

    /// A line for each change that [#run] makes.
    public List<String> changes() {
        return changes;
    }

    public Restore.Report run() {
        var state = new StateRestore(admin);
        return new Restore.Report(write.applyAsInt(state), state.failures());
    }
}
