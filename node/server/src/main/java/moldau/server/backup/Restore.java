package moldau.server.backup;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import moldau.base.Printable;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.TopicSettings;
import moldau.client.Admin;
import moldau.client.TopicPartition;
import moldau.console.operate.MirrorStatus;
import moldau.server.backup.Manifest.Topic;
import moldau.wire.Uuid;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.mirror.TopicMirror;

/// One restore into a running cluster. It changes nothing before the cluster has accepted every topic in a dry run
/// and every file has passed its checksum.
///
/// While a topic is filled, it has the setting [#MARK]. Producers are refused then, and the same restore can take the
/// topic up again after an interruption.
public final class Restore {
    static final String MARK = TopicSettings.MOLDAU_RESTORE_FROM.key();

    private final Admin admin;
    private final BackupStore store;
    private final RestorePlan plan;
    private final Options options;
    private final Consumer<String> notes;
    private final List<Target> targets = new ArrayList<>();

    /// @param newName for the only topic; null to keep the names
    /// @param replicas -1 for those of the backup, as far as there are brokers
    /// @param configs topic settings that replace those of the backup
    /// @param skipsExisting whether topics that have records are left alone, instead of stopping the restore
    public record Options(String newName, int replicas, Map<String, String> configs, boolean skipsExisting) {}

    /// @param failures a sentence for each thing that the cluster refused after the records were restored
    public record Report(int groups, List<String> failures) {}

    private enum Found { NOTHING, EMPTY_TOPIC, INTERRUPTED_RESTORE }

    private record Target(Topic topic, Admin.NewTopic wanted, Found found) {}

    private record Job(Target target, Uuid topicId, TopicPartition name) {}

    /// Finds out what has to be done, and changes nothing.
    ///
    /// @param notes gets a sentence for each thing that the operator should know
    public Restore(Admin admin, BackupStore store, RestorePlan plan, Options options, Consumer<String> notes) {
        this.admin = admin;
        this.store = store;
        this.plan = plan;
        this.options = options;
        this.notes = notes;
        if (options.newName() != null && plan.topics().size() != 1) {
            throw BackupFailure.refused("a new name needs exactly one topic, and " + plan.topics().size() + " match");
        }
        plan.gaps().forEach(each -> notes.accept(each.note()));
        int brokers = checkBrokers();
        for (Topic each : plan.topics()) consider(each, brokers);
    }

    private int checkBrokers() {
        List<DescribeClusterResponse.Broker> brokers = admin.describeCluster().brokers();
        for (DescribeClusterResponse.Broker each : brokers) {
            var keys = List.of(BrokerSettings.MOLDAU_BACKUP_TO.key());
            if (!admin.configs(Admin.BROKER, Integer.toString(each.brokerId()), keys).isEmpty()) continue;
            throw BackupFailure.refused("broker " + each.brokerId() + " runs Apache Kafka or an older release of"
                    + " Moldau, and cannot append records at their old offsets");
        }
        return brokers.size();
    }

    private void consider(Topic topic, int brokers) {
        String name = options.newName() == null ? topic.name() : options.newName();
        var configs = new TreeMap<>(topic.configs());
        configs.putAll(options.configs());
        configs.put(MARK, topic.id() + " of " + plan.source());
        int replicas = options.replicas() > 0 ? options.replicas() : Math.min(topic.replicas(), brokers);
        var wanted = new Admin.NewTopic(name, topic.partitions().size(), (short) replicas, configs);
        String mirror = mirrorOf(name);
        if (mirror != null && !options.skipsExisting()) {
            throw BackupFailure.refused("topic " + name + " is copied by mirror " + Printable.escape(mirror)
                    + ". Restore under another name with --as, or leave it alone with --skip-existing");
        }
        Found found = mirror == null ? find(wanted) : null;
        if (found == null && !options.skipsExisting()) {
            throw BackupFailure.refused("topic " + name + " exists, and a restore never overwrites a topic. Delete it,"
                    + " restore under another name with --as, or leave it alone with --skip-existing");
        }
        if (found == null) {
            notes.accept("Topic " + name + " exists and is left alone.");
            return;
        }
        if (found == Found.NOTHING) admin.createTopic(wanted, true);
        else admin.alterConfigs(Admin.TOPIC, name, changes(wanted), true);
        if (found == Found.NOTHING && options.replicas() < 0 && replicas < topic.replicas()) {
            notes.accept("Topic " + name + " gets " + replicas + " of its " + topic.replicas() + " replicas, because"
                    + " there are no more brokers.");
        }
        targets.add(new Target(topic, wanted, found));
    }

    /// @return null unless the topic exists and is mirrored
    private String mirrorOf(String topic) {
        MetadataResponse.Topic existing = admin.topic(topic);
        return existing == null ? null
                : MirrorStatus.topicSetting(admin, List.of(existing), TopicMirror.NAME).get(topic);
    }

    /// @return null if another topic is in the way
    private Found find(Admin.NewTopic wanted) {
        MetadataResponse.Topic existing = admin.topic(wanted.name());
        if (existing == null) return Found.NOTHING;
        if (existing.partitions().size() != wanted.partitions()) return null;
        String mark = StateBackup.own(admin.configs(Admin.TOPIC, wanted.name(), null), StateBackup.OF_TOPIC).get(MARK);
        if (mark != null) return mark.equals(wanted.configs().get(MARK)) ? Found.INTERRUPTED_RESTORE : null;
        boolean isEmpty = admin.offsets(admin.partitions(wanted.name()), Admin.LATEST).values().stream()
                .allMatch(end -> end == 0);
        return isEmpty ? Found.EMPTY_TOPIC : null;
    }

    private static List<Admin.ConfigOp> changes(Admin.NewTopic wanted) {
        return wanted.configs().entrySet().stream()
                .map(it -> new Admin.ConfigOp(it.getKey(), Admin.ConfigOp.SET, it.getValue())).toList();
    }

    /// The topics that will be restored, under their names in the backup.
    public List<Topic> topics() {
        return targets.stream().map(Target::topic).toList();
    }

    /// Reads every file that is needed and compares its checksum.
    ///
    /// @param progress gets numbers of bytes that were read, on several threads
    public void verify(LongConsumer progress) {
        store.verify(Manifest.files(topics()), progress);
    }

    /// @param progress as for [#verify]. Each file is read twice.
    public Report run(LongConsumer progress) {
        verify(progress);
        var jobs = new ArrayList<Job>();
        for (Target each : targets) {
            Uuid id = prepare(each);
            for (int i = 0; i < each.wanted.partitions(); i++) {
                jobs.add(new Job(each, id, new TopicPartition(each.wanted.name(), i)));
            }
        }
        List<PartitionRestore.Result> results = Workers.map(jobs, Workers.COMMAND_THREADS, it -> fill(it, progress));
        var ends = new HashMap<TopicPartition, Long>();
        var oldestMs = new TreeMap<String, Long>();
        for (int i = 0; i < jobs.size(); i++) {
            TopicPartition name = jobs.get(i).name;
            ends.put(name, results.get(i).end());
            oldestMs.merge(name.topic(), results.get(i).oldestMs(), Math::min);
            int aborted = results.get(i).abortedTransactions();
            if (aborted > 0) notes.accept("Open transactions that were aborted at the end of " + name + ": " + aborted);
        }
        oldestMs.forEach(this::warnOfRetention);
        var state = new StateRestore(admin, notes);
        int groups = state.groups(plan.state().groups(),
                targets.stream().collect(Collectors.toMap(it -> it.topic.name(), it -> it.wanted.name())), ends);
        for (Target each : targets) {
            admin.alterConfigs(Admin.TOPIC, each.wanted.name(),
                    List.of(new Admin.ConfigOp(MARK, Admin.ConfigOp.DELETE, null)));
        }
        if (plan.isWhole()) state.cluster(plan.state());
        return new Report(groups, state.failures());
    }

    private Uuid prepare(Target target) {
        if (target.found == Found.NOTHING) return admin.createTopic(target.wanted, false).topicId();
        admin.alterConfigs(Admin.TOPIC, target.wanted.name(), changes(target.wanted));
        return admin.topic(target.wanted.name()).topicId();
    }

    private PartitionRestore.Result fill(Job job, LongConsumer progress) {
        try {
            return new PartitionRestore(store, admin, job.name, job.topicId,
                    job.target.topic.partitions().get(job.name.partition()), plan.untilMs())
                    .run(job.target.found == Found.INTERRUPTED_RESTORE, progress);
        } catch (PartitionLeader.TopicGone _) {
            throw BackupFailure.refused("topic " + job.name.topic() + " was deleted during the restore");
        }
    }

    /// Records keep their timestamps, so retention may delete them minutes after they are back.
    private void warnOfRetention(String topic, long oldestMs) {
        var configs = new HashMap<String, String>();
        admin.configs(Admin.TOPIC, topic, List.of("retention.ms", "cleanup.policy"))
                .forEach(each -> configs.put(each.name(), each.value()));
        long retentionMs = Long.parseLong(configs.get("retention.ms"));
        boolean deletes = configs.get("cleanup.policy").contains("delete") && retentionMs >= 0;
        if (!deletes || System.currentTimeMillis() - oldestMs <= retentionMs) return;
        notes.accept("Topic " + topic + " has records that are older than its retention, and brokers will delete them."
                + " To keep them, restore it with -c retention.ms=-1.");
    }
}
