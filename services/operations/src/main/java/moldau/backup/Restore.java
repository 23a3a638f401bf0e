package moldau.backup;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import moldau.backup.Manifest.RecordFile;
import moldau.backup.Manifest.Topic;
import moldau.backup.RecordRestore.Job;
import moldau.base.Printable;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.engine.stored.StoredBatches;
import moldau.registry.store.ReservedIds;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.inventory.SafeReplication;
import moldau.wire.inventory.TopicState;

/// One restore into a running cluster. It changes nothing before the cluster has accepted every topic in a dry run
/// and every file has passed its checksum.
///
/// While a topic is filled, it has the setting [#MARK]. Producers are refused then, and the same restore can take the
/// topic up again after an interruption.
public final class Restore {
    static final String MARK = TopicState.RESTORE_FROM;
    /// Only brokers that can restore know this setting.
    private static final String BACKUP_TO = "moldau.backup.to";
    private static final String REPLICAS = "default.replication.factor";
    /// The prefix of an existing topic's [#MARK] value until its leaders have confirmed that it is empty. Nothing has
    /// been restored yet, so any record in such a topic comes from a producer.
    private static final String UNCHECKED = "unchecked:";

    private final ClusterAdmin admin;
    private final TopicOrders orders;
    private final RecordRestore records;
    private final BackupStore store;
    private final RestorePlan plan;
    private final Options options;
    private final Consumer<String> notes;
    private final List<Target> targets = new ArrayList<>();
    private final StateChanges stateChanges;
    private final GroupRestore groups;
    /// The settings to restore: [#stateChanges] if the cluster's state is restored, and otherwise only those of the
    /// restored groups.
    private final StateChanges settings;
    /// The files that are left out; null until all files have been read.
    private Set<RecordFile> damaged;

    /// @param newName for the only topic; null to keep the names
    /// @param replicas -1 for those of the backup or the cluster's default, as far as there are brokers
    /// @param configs topic settings that replace those of the backup
    /// @param skipsExisting whether topics that have records are left alone, instead of stopping the restore
    /// @param includesClusterState whether settings, users, quotas and ACLs are written into a cluster in use too
    /// @param skipsDamaged whether the records of damaged files are left out, instead of stopping the restore
    public record Options(
            String newName, int replicas, Map<String, String> configs, boolean skipsExisting,
            boolean includesClusterState, boolean skipsDamaged) {}

    /// @param failures a sentence for each thing that the cluster refused after the records were restored
    public record Report(int groups, List<String> failures) {}

    private enum Found { NOTHING, EMPTY_TOPIC, INTERRUPTED_RESTORE }

    /// @param byDefault the replication factor of a new topic
    private record Room(int brokers, int byDefault) {}

    private record Target(Topic topic, TopicSpec wanted, Found found) {}

    /// Finds out what has to be done, and changes nothing.
    ///
    /// @param notes gets a sentence for each thing that the operator should know
    public Restore(ClusterAdmin admin, BackupStore store, RestorePlan plan, Options options, Consumer<String> notes) {
        this.admin = admin;
        this.orders = new TopicOrders(admin);
        this.records = new RecordRestore(admin, store, plan);
        this.store = store;
        this.plan = plan;
        this.options = options;
        this.notes = notes;
        plan.checkNewName(options.newName());
        plan.gaps().forEach(each -> notes.accept(each.note()));
        considerTopics(checkBrokers());
        stateChanges = plan.isWhole() ? considerState() : null;
        groups = GroupRestore.of(admin, plan.state().groups(), names());
        settings = stateChanges != null ? stateChanges : groups.missingSettings(admin, plan.state(), notes);
        for (ClusterState.GroupOffsets each : groups.active()) {
            notes.accept("Group " + each.group() + " has active members, and gets no offsets. To set them later, stop"
                    + " the group and restore with --only offsets.");
        }
    }

    /// A cluster in use may have newer settings than the backup, and may have removed users and ACLs on purpose.
    ///
    /// @return null if the cluster's state is left alone
    private StateChanges considerState() {
        var changes = StateChanges.between(new Inventory(admin, _ -> {}).readWithoutGroups(), plan.state());
        int count = changes.lines().size();
        if (count == 0 || options.includesClusterState() || !isInUse()) {
            changes.keptUsers().forEach(it -> notes.accept("User " + it + " exists and keeps the current password."));
            return changes;
        }
        String differences = "settings, users, quotas and ACLs differ from the backup in " + count
                + (count == 1 ? " place" : " places");
        if (!options.skipsExisting()) {
            throw BackupFailure.refused("this cluster is in use, and its " + differences + ". Leave them alone with"
                    + " --skip-existing, or restore them with --cluster-state, which --dry-run lists");
        }
        notes.accept("This cluster's " + differences + ", and are left alone. --cluster-state restores them.");
        return null;
    }

    /// Whether this is the cluster that was backed up, or has topics besides those that the restore fills.
    private boolean isInUse() {
        if (admin.nodes().describe().clusterId().equals(plan.base().clusterId())) return true;
        var expected = new HashSet<>(List.of(Backup.SCHEMAS, Backup.REMOTE_LOG_METADATA));
        targets.forEach(each -> expected.add(each.wanted.name()));
        return targets.size() < plan.topics().size()
                || admin.topics().list().stream()
                .anyMatch(each -> !each.isInternal() && !expected.contains(each.name()));
    }

    /// Whether the cluster gets the backup's settings, users, quotas and ACLs.
    public boolean restoresClusterState() {
        return stateChanges != null;
    }

    /// A line for each change that [#run] makes.
    public List<String> changes() {
        var lines = new ArrayList<String>();
        for (Target each : targets) {
            var configs = new TreeMap<>(each.wanted.configs());
            configs.remove(MARK);
            lines.add((each.found == Found.NOTHING ? "create and fill" : "fill") + " topic " + each.wanted.name()
                    + (configs.isEmpty() ? "" : " with the settings " + configs));
            var inherited = new TreeMap<>(each.topic.inherited());
            inherited.keySet().removeAll(configs.keySet());
            // List three settings per line, because the command truncates long lines.
            for (var some : CarriedSettings.OF_RECORDS.stream().gather(Gatherers.windowFixed(3)).toList()) {
                var line = new TreeMap<>(inherited);
                line.keySet().retainAll(some);
                if (line.isEmpty()) continue;
                lines.add("set " + line + " for topic " + each.wanted.name() + " where the brokers' defaults differ");
            }
        }
        lines.addAll(groups.lines());
        lines.addAll(settings.lines());
        return lines;
    }

    /// The restored name of each topic, by its name in the backup.
    private Map<String, String> names() {
        return targets.stream().collect(Collectors.toMap(it -> it.topic.name(), it -> it.wanted.name()));
    }

    private Room checkBrokers() {
        List<Integer> ids = admin.nodes().describe().brokers().stream().map(each -> each.brokerId()).toList();
        var brokers = admin.configs().describe(AdminConfigs.BROKER, ids, List.of(BACKUP_TO, REPLICAS)).await().all();
        brokers.forEach((id, known) -> {
            if (known.stream().anyMatch(each -> each.name().equals(BACKUP_TO))) return;
            throw BackupFailure.refused("broker " + id + " runs Apache Kafka or an older release of"
                    + " Moldau, and cannot append records at their old offsets");
        });
        String byDefault = CarriedSettings.values(brokers.get(ids.getFirst())).get(REPLICAS);
        return new Room(admin.nodes().registeredBrokers().brokers().size(), Integer.parseInt(byDefault.strip()));
    }

    private String nameOf(Topic topic) {
        return options.newName() == null ? topic.name() : options.newName();
    }

    private void considerTopics(Room room) {
        Map<String, PresentTopic> present = PresentTopic.find(admin, plan.topics().stream().map(this::nameOf).toList());
        var comparable = new ArrayList<TopicPartition>();
        for (Topic each : plan.topics()) {
            if (present.get(nameOf(each)) instanceof PresentTopic it && it.mirror() == null && it.mark() == null
                    && it.partitions().size() == each.partitions().size()) {
                comparable.addAll(it.partitions());
            }
        }
        Map<TopicPartition, Long> ends = admin.offsets().at(comparable, AdminOffsets.LATEST);
        for (Topic each : plan.topics()) consider(each, present.get(nameOf(each)), ends, room);
        orders.create(newTopics(), true);
        orders.alter(byName(existing(), TopicSpec::configs), true);
    }

    /// @param present null if the cluster has no topic of that name
    private void consider(Topic topic, PresentTopic present, Map<TopicPartition, Long> ends, Room room) {
        String name = nameOf(topic);
        var configs = new TreeMap<>(topic.configs());
        configs.putAll(options.configs());
        configs.put(MARK, topic.id() + " of " + plan.source());
        int replicas = SafeReplication.replicasOfCopy(topic.replicas(), room.brokers, room.byDefault);
        var wanted = new TopicSpec(name, topic.partitions().size(), options.replicas() > 0 ? (short) options.replicas()
                : SafeReplication.askedForCopy(topic.replicas(), room.brokers, room.byDefault), configs);
        String mirror = present == null ? null : present.mirror();
        if (mirror != null && !options.skipsExisting()) {
            throw BackupFailure.refused("topic " + name + " is copied by mirror " + Printable.escape(mirror)
                    + ". Restore under another name with --as, or leave it alone with --skip-existing");
        }
        Found found = mirror == null ? find(wanted, present, ends) : null;
        if (found == null) {
            leaveAlone(topic, ends);
            return;
        }
        if (found == Found.NOTHING && options.replicas() < 0 && replicas < topic.replicas()) {
            notes.accept("Topic " + name + " gets " + replicas + " of its " + topic.replicas() + " replicas, because"
                    + " there are no more brokers.");
        }
        targets.add(new Target(topic, wanted, found));
    }

    /// A topic that ends before the backup may be what a restore left when it lost its [#MARK]. Nobody is advised to
    /// skip such a topic, and whoever does is told what it lacks.
    private void leaveAlone(Topic topic, Map<TopicPartition, Long> ends) {
        String name = nameOf(topic);
        long lacking = 0;
        for (int i = 0; i < topic.partitions().size(); i++) {
            Manifest.Partition saved = topic.partitions().get(i);
            long end = Math.max(saved.start(), ends.getOrDefault(new TopicPartition(name, i), saved.end()));
            lacking += Math.max(0, saved.end() - end);
        }
        String shortfall = " It lacks " + lacking + " of the backup's offsets. To get them, delete it and restore"
                + " again, or restore under another name with --as";
        if (options.skipsExisting()) {
            notes.accept("Topic " + name + " exists and is left alone." + (lacking > 0 ? shortfall + "." : ""));
            return;
        }
        throw BackupFailure.refused("topic " + name + " exists, and a restore never overwrites a topic."
                + (lacking > 0 ? shortfall
                        : " Delete it, restore under another name with --as, or leave it alone with --skip-existing"));
    }

    /// @return null if another topic is in the way
    private static Found find(TopicSpec wanted, PresentTopic existing, Map<TopicPartition, Long> ends) {
        if (existing == null) return Found.NOTHING;
        String mark = existing.mark();
        boolean isUnchecked = uncheckedMark(wanted).equals(mark);
        if (mark != null && !isUnchecked && !mark.equals(wanted.configs().get(MARK))) {
            // Even --skip-existing must not skip a partly restored topic, because it is incomplete and refuses
            // producers.
            throw BackupFailure.refused("topic " + wanted.name() + " is partly restored from "
                    + Printable.escape(mark.replaceFirst("^\\S+ of ", ""))
                    + ". Finish that restore with the same --backup or --until, or delete the topic");
        }
        if (existing.partitions().size() != wanted.partitions()) return null;
        if (mark != null) return isUnchecked ? Found.EMPTY_TOPIC : Found.INTERRUPTED_RESTORE;
        return existing.partitions().stream().allMatch(each -> ends.get(each) == 0) ? Found.EMPTY_TOPIC : null;
    }

    private static String uncheckedMark(TopicSpec wanted) {
        return UNCHECKED + wanted.configs().get(MARK);
    }

    private List<TopicSpec> newTopics() {
        return targets.stream().filter(each -> each.found == Found.NOTHING).map(Target::wanted).toList();
    }

    private List<Target> existing() {
        return targets.stream().filter(each -> each.found != Found.NOTHING).toList();
    }

    private static Map<String, Map<String, String>> byName(
            List<Target> some, Function<TopicSpec, Map<String, String>> settings) {
        var all = new TreeMap<String, Map<String, String>>();
        some.forEach(each -> all.put(each.wanted.name(), settings.apply(each.wanted)));
        return all;
    }

    /// The topics that will be restored, under their names in the backup.
    public List<Topic> topics() {
        return targets.stream().map(Target::topic).toList();
    }

    /// Reads every file that is needed and compares its checksum.
    ///
    /// @param progress gets numbers of bytes that were read, on several threads
    public void verify(LongConsumer progress) {
        List<RecordFile> files = Manifest.files(topics());
        if (!options.skipsDamaged()) store.verify(files, progress);
        Map<RecordFile, String> found = options.skipsDamaged() ? store.findDamaged(files, progress) : Map.of();
        targets.forEach(each -> noteDamaged(each, found));
        damaged = found.keySet();
    }

    private void noteDamaged(Target target, Map<RecordFile, String> found) {
        for (int i = 0; i < target.wanted.partitions(); i++) {
            Manifest.Partition partition = target.topic.partitions().get(i);
            long from = partition.start();
            for (RecordFile each : partition.files()) {
                if (found.containsKey(each)) {
                    notes.accept("Offsets " + from + " to " + (each.end() - 1) + " of " + target.wanted.name() + "-" + i
                            + " are left out, because " + found.get(each) + ".");
                }
                from = Math.max(from, each.end());
            }
        }
    }

    /// @param progress as for [#verify]. Each file is read twice.
    public Report run(LongConsumer progress) {
        verify(progress);
        var state = new StateRestore(admin);
        state.settings(settings);
        List<Job> jobs = prepare();
        Map<String, Map<String, String>> inEffect = keepInherited();
        Map<TopicPartition, PartitionRestore.Result> results = records.run(jobs, damaged, progress);
        var starts = new HashMap<TopicPartition, Long>();
        var ends = new HashMap<TopicPartition, Long>();
        var timed = new TreeMap<TopicPartition, TimedRecords>();
        var oldestMs = new TreeMap<String, Long>();
        for (Job job : jobs) {
            TopicPartition name = job.name();
            PartitionRestore.Result result = results.get(name);
            starts.put(name, job.partition().start());
            ends.put(name, result.end());
            if (name.topic().equals(Backup.SCHEMAS)) reserveSchemaIds(job, result.end());
            oldestMs.merge(name.topic(), result.oldestMs(), Math::min);
            int aborted = result.abortedTransactions();
            if (aborted > 0) notes.accept("Open transactions that were aborted at the end of " + name + ": " + aborted);
            noteEnd(name, result);
            timed.put(name, result.timed());
        }
        if (plan.untilMs() != Long.MAX_VALUE) TimedRecords.notes(timed, plan.base().id()).forEach(notes);
        keepOldRecords(oldestMs, inEffect);
        int restored = state.groups(groups.idleFrom(starts, notes), ends);
        if (restored < groups.idle().size()) {
            notes.accept("Some groups lack offsets, and may skip records. Before you start them, restore with --only"
                    + " offsets: --skip-existing sets none in a finished topic.");
        }
        unmark(targets);
        if (stateChanges != null) state.access(stateChanges);
        var failures = new ArrayList<>(state.failures());
        // Active groups are no failure if the topic gets a new name: they read the original, and need no offsets in the
        // copy.
        if (options.newName() == null) {
            groups.active().forEach(each -> failures.add("The offsets of group " + each.group()
                    + " could not be restored: the group has active members"));
        }
        return new Report(restored, failures);
    }

    /// Appends a reservation of schema ids to the restored schema topic. The topic still rejects producers, so no
    /// registry can assign an id first.
    private void reserveSchemaIds(Job job, long end) {
        records.alone(job, partition -> {
            long start = admin.offsets().at(List.of(job.name()), AdminOffsets.EARLIEST).get(job.name());
            Batch reservation = new ReservedIds(job.topicId().toString()).afterRestore(
                    new StoredBatches(admin, job.name(), job.topicId()).between(start, end), admin.wallMs());
            partition.append(reservation);
            return null;
        });
    }

    private void noteEnd(TopicPartition name, PartitionRestore.Result result) {
        if (result.isTruncated()) {
            notes.accept(name + " ends as in backup " + plan.base().id() + ", because it was truncated before the next"
                    + " one. To get the records that replaced these, restore that one with --backup.");
        }
        if (result.earlyRecordsLeftOut() == 0) return;
        notes.accept(name + " ends before offset " + result.end() + ", whose timestamp is too late. After it, at least "
                + result.earlyRecordsLeftOut() + " records with earlier timestamps are left out. If a producer's clock"
                + " was wrong, restore with --backup or a later time.");
    }

    /// Gives all topics their settings and their [#MARK].
    private List<Job> prepare() {
        assert damaged != null : "a topic is changed before the backup is verified";
        List<Target> empty = targets.stream().filter(each -> each.found == Found.EMPTY_TOPIC).toList();
        orders.alter(byName(empty, each -> Map.of(MARK, uncheckedMark(each))), false);
        var ids = new HashMap<String, Uuid>();
        Map<String, Map<String, String>> wanted = byName(existing(), TopicSpec::configs);
        PresentTopic.find(admin, wanted.keySet()).forEach((name, topic) -> ids.put(name, topic.id()));
        for (String each : wanted.keySet()) if (!ids.containsKey(each)) throw RecordRestore.deleted(each);
        List<TopicPartition> used = records.withRecords(jobs(empty, ids));
        if (!used.isEmpty()) {
            unmark(empty);
            throw BackupFailure.refused("a producer wrote to topic " + used.getFirst().topic() + " as the restore"
                    + " began. Stop the producer and delete the topic, or restore under another name with --as");
        }
        orders.alter(wanted, false);
        ids.putAll(orders.create(newTopics(), false));
        return jobs(targets, ids);
    }

    private static List<Job> jobs(List<Target> some, Map<String, Uuid> ids) {
        var jobs = new ArrayList<Job>();
        for (Target each : some) {
            String name = each.wanted.name();
            for (int i = 0; i < each.wanted.partitions(); i++) {
                jobs.add(new Job(new TopicPartition(each.topic.name(), i), new TopicPartition(name, i), ids.get(name),
                        each.topic.partitions().get(i), each.found == Found.INTERRUPTED_RESTORE));
            }
        }
        return jobs;
    }

    private void unmark(List<Target> some) {
        orders.alter(byName(some, _ -> Collections.singletonMap(MARK, null)), false);
    }

    /// Sets the old brokers' defaults on the topics where this cluster's differ. Otherwise this cluster could refuse,
    /// delete, compact or lose records that the old one kept.
    ///
    /// @return all settings that each topic has then
    private Map<String, Map<String, String>> keepInherited() {
        List<String> names = targets.stream().map(each -> each.wanted.name()).toList();
        var described = admin.configs().withDurability(orders.describe(names));
        var changes = new TreeMap<String, Map<String, String>>();
        var inEffect = new HashMap<String, Map<String, String>>();
        for (Target each : targets) {
            String name = each.wanted.name();
            Map<String, String> kept = toKeep(each, Inventory.inherited(described.get(name)));
            if (!kept.isEmpty()) changes.put(name, kept);
            // The broker that answered may not have heard of the last change yet.
            inEffect.put(name, CarriedSettings.values(described.get(name)));
            inEffect.get(name).putAll(each.wanted.configs());
            inEffect.get(name).putAll(kept);
        }
        orders.alter(changes, false);
        changes.forEach((name, kept) -> notes.accept("Topic " + name + " gets the settings " + kept
                + ", because this cluster has other defaults than the one that was backed up."));
        return inEffect;
    }

    private Map<String, String> toKeep(Target target, Map<String, String> defaults) {
        var kept = new TreeMap<String, String>();
        var weakened = new TreeMap<>(CarriedSettings.weakened(target.topic.inherited(), defaults));
        weakened.keySet().removeAll(target.wanted.configs().keySet());
        // A minimum that all replicas must meet would reject writes during every restart.
        if (weakened.get(SafeReplication.MIN_IN_SYNC) instanceof String minimum
                && Integer.parseInt(minimum.strip()) >= replicasOf(target)) {
            weakened.remove(SafeReplication.MIN_IN_SYNC);
            notes.accept("Topic " + target.wanted.name() + " is less safe here, because it has too few replicas."
                    + " Its old brokers gave it " + SafeReplication.MIN_IN_SYNC + "=" + minimum + ".");
        }
        kept.putAll(weakened);
        defaults.keySet().retainAll(CarriedSettings.OF_RECORDS);
        defaults.forEach((key, here) -> {
            String there = target.topic.inherited().getOrDefault(key, here);
            if (there.equals(here) || target.wanted.configs().containsKey(key)) return;
            if (!CarriedSettings.isSaferDefault(key, there, here)) kept.put(key, there);
        });
        return kept;
    }

    private int replicasOf(Target target) {
        return CarriedSettings.replicationFactor(admin.topics().find(target.wanted.name()));
    }

    /// Records keep their timestamps, so retention could delete them minutes after they are back. It counts from now in
    /// the topics whose oldest record has less than half of its time left. Until the [#MARK] goes, nothing expires.
    private void keepOldRecords(Map<String, Long> oldestMs, Map<String, Map<String, String>> inEffect) {
        long nowMs = admin.wallMs();
        var changes = new TreeMap<String, Map<String, String>>();
        oldestMs.forEach((topic, ms) -> {
            long retentionMs = Long.parseLong(inEffect.get(topic).get("retention.ms").strip());
            boolean deletes = inEffect.get(topic).get("cleanup.policy").contains("delete") && retentionMs >= 0;
            if (!deletes || nowMs - ms <= retentionMs / 2) return;
            changes.put(topic, Map.of(TopicState.RETENTION_FROM, Long.toString(nowMs)));
            notes.accept("Topic " + topic + " has old records, so its retention counts from now. Its setting "
                    + TopicState.RETENTION_FROM + " says so.");
        });
        orders.alter(changes, false);
    }
}
