package moldau.backup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.backup.Manifest.Partition;
import moldau.backup.Manifest.RecordFile;
import moldau.backup.Manifest.Topic;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.net.PartitionLeader;
import moldau.log.tier.StoreFault;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.MetadataResponse;

/// One backup of a running cluster.
///
/// The order of the steps makes it safe to restore. Group offsets are read first, so none is beyond the records. Then
/// the transactions that are open end, so that each transaction that was committed before the backup is whole in all
/// its partitions. Only then are the end offsets read. The schemas come last, so that no record names a missing one.
///
/// Streams deletes the records of a repartition topic when it has processed them. If that happens before they are
/// copied, their results lie beyond the end offsets, and the backup would have neither. So these topics come first, and
/// if a deletion overtakes their copy, another round begins with new end offsets.
public final class Backup {
    /// A quota for this client id limits the rate of backups.
    public static final String CLIENT_ID = "moldau-backup";

    static final String SCHEMAS = "_schemas";
    static final String REMOTE_LOG_METADATA = "__remote_log_metadata";
    /// No backup has these, and metadata tells that a topic is internal only to those who may describe it.
    private static final Set<String> INTERNAL =
            Set.of("__consumer_offsets", "__transaction_state", "__share_group_state", REMOTE_LOG_METADATA);
    /// The names that Streams gives to repartition topics, also to those of foreign-key joins.
    private static final Predicate<String> IS_REPARTITION =
            Pattern.compile("(?i).*-(repartition|subscription-(registration|response)(-\\d+)?-topic)")
                    .asMatchPredicate();
    private static final int ROUNDS_MAX = 10;
    private static final long TRANSACTIONS_WAIT_MS = 10_000;
    private static final byte READ_COMMITTED = 1;

    private final Admin admin;
    private final BackupStore store;
    private final Options options;
    private final Consumer<String> notes;
    private final long startedMs;
    private final String id;
    /// The topics that exist and are chosen, and that this backup still does not stand for.
    private final Set<String> leftOut = new HashSet<>();
    private Checkpoint checkpoint;
    private EarlierCopies earlier;
    private int round = 1;

    /// @param topics which topics to copy. The schemas are always copied.
    /// @param isFull whether to copy everything again, whatever earlier backups have
    /// @param keep how many backups of these topics stay in the location; 0 for all
    /// @param threads how many partitions are copied at a time
    /// @param verifies whether the backup reads back all that it writes, before it counts as complete
    /// @param allowsUnencrypted whether the operator accepts a backup without a key, whatever it holds
    public record Options(
            Pattern topics, boolean isFull, int keep, int threads, boolean verifies, boolean allowsUnencrypted) {}

    private record Source(MetadataResponse.Topic topic, int number, List<DescribeConfigsResponse.Config> configs) {
        String config(String key) {
            return configs.stream().filter(each -> each.name().equals(key) && each.value() != null)
                    .map(DescribeConfigsResponse.Config::value).findFirst().orElse("");
        }

        /// @return null if the topic is not compacted
        EarlierCopies.Compaction compaction() {
            return !config("cleanup.policy").contains("compact") ? null : new EarlierCopies.Compaction(
                    Long.parseLong(config("delete.retention.ms")), Long.parseLong(config("max.compaction.lag.ms")));
        }
    }

    /// @param notes gets a sentence for each thing that the operator should know; called on several threads
    public Backup(Admin admin, BackupStore store, Options options, Consumer<String> notes) {
        this.admin = admin;
        this.store = store;
        this.options = options;
        this.notes = notes;
        this.startedMs = admin.links().wallMs();
        this.id = BackupStore.idAt(startedMs);
    }

    public Manifest run() {
        var begun = new Manifest.Summary(id, admin.describeCluster().clusterId(), startedMs, startedMs, 0, 0, 0,
                selection(), false, store.keyPair());
        try (BackupLock lock = BackupLock.take(store, id, admin.links()::wallMs)) {
            checkpoint = new Checkpoint(store, begun, admin.links()::wallMs);
            Manifest manifest;
            try {
                manifest = copyCluster(begun);
                lock.checkHeld();
                write(manifest);
            } catch (RuntimeException failure) {
                keepProgress(begun, lock, failure);
                throw failure;
            }
            tidy(manifest.summary());
            return manifest;
        }
    }

    private Manifest copyCluster(Manifest.Summary begun) {
        List<MetadataResponse.Topic> before = admin.topics();
        ClusterState state = new StateBackup(admin, notes).read();
        List<MetadataResponse.Topic> all = admin.topics();
        checkHidden(all);
        List<Source> sources = sources(all);
        var key = new KeyRequirement(admin, store, notes);
        if (!store.encrypts()) key.checkNotDemanded();
        boolean isExempt = !store.encrypts() && !options.allowsUnencrypted() && key.check(state, tierLeaders(sources));
        earlier = new EarlierCopies(store, checkpoint, begun, options.isFull(), all, notes);
        List<Topic> topics = copySchemasLast(sources);
        long bytes = topics.stream().mapToLong(Topic::bytes).sum();
        long newBytes = Manifest.files(topics).stream().filter(this::isOwn).mapToLong(RecordFile::bytes).sum();
        assert newBytes <= bytes : newBytes + " of " + bytes;
        var summary = new Manifest.Summary(id, begun.clusterId(), startedMs, admin.links().wallMs(), topics.size(),
                bytes, newBytes, selection(), isExempt, begun.keyPair());
        return new Manifest(summary, topics, state.withoutOffsetsOf(createdAgain(before, all)));
    }

    /// While a partition has no leader, any broker may become it.
    private List<Integer> tierLeaders(List<Source> sources) {
        List<Integer> leaders = sources.stream().filter(each -> each.config("remote.storage.enable").equals("true"))
                .flatMap(each -> each.topic.partitions().stream()).map(each -> each.leaderId()).distinct().toList();
        return !leaders.contains(-1) ? leaders
                : admin.describeCluster().brokers().stream().map(each -> each.brokerId()).toList();
    }

    private boolean isOwn(RecordFile file) {
        return BackupStore.writerOf(file.key()).equals(id);
    }

    private void write(Manifest manifest) {
        store.put(manifest);
        try {
            if (options.verifies()) store.manifest(id);
        } catch (BackupFailure damaged) {
            store.delete(BackupStore.manifestKey(id));
            throw damaged;
        }
    }

    private void keepProgress(Manifest.Summary begun, BackupLock lock, RuntimeException failure) {
        try {
            lock.checkHeld();
            if (!checkpoint.save()) return;
            notes.accept("What was copied is kept, and the next backup of these topics goes on from there.");
            new BackupLeftovers(store).ofCheckpoints(begun, false);
        } catch (BackupFailure | StoreFault e) {
            failure.addSuppressed(e);
        }
    }

    /// Metadata leaves out the topics that the user may not describe. A backup without them would look complete, and
    /// would push out the backups that have them.
    private void checkHidden(List<MetadataResponse.Topic> visible) {
        var names = new TreeSet<>(admin.configured(Admin.TOPIC));
        visible.forEach(each -> names.remove(each.name()));
        names.removeIf(name -> INTERNAL.contains(name) || !isChosen(name));
        if (names.isEmpty()) return;
        for (MetadataResponse.Topic each : admin.links().metadata(List.copyOf(names), false).topics()) {
            if (each.errorCode() != Errors.TOPIC_AUTHORIZATION_FAILED) continue;
            String why = "this user may not describe topic " + each.name();
            if (options.topics().matcher(each.name()).matches()) {
                throw BackupFailure.refused(why + ". Grant the permission, or choose other topics with --topics");
            }
            leftOut.add(each.name());
            notes.accept("The schemas are left out, because " + why + ".");
        }
    }

    private String selection() {
        return Manifest.Summary.selectionOf(options.topics().pattern());
    }

    private boolean isChosen(String topic) {
        return topic.equals(SCHEMAS) || options.topics().matcher(topic).matches();
    }

    /// Offsets that were read for such a topic may be those of the deleted one, and would skip records of the new one.
    static Set<String> createdAgain(List<MetadataResponse.Topic> before, List<MetadataResponse.Topic> after) {
        Map<String, Uuid> ids = before.stream()
                .collect(Collectors.toMap(MetadataResponse.Topic::name, MetadataResponse.Topic::topicId));
        return after.stream().filter(each -> !each.topicId().equals(ids.getOrDefault(each.name(), each.topicId())))
                .map(MetadataResponse.Topic::name).collect(Collectors.toSet());
    }

    private List<Source> sources(List<MetadataResponse.Topic> all) {
        List<MetadataResponse.Topic> chosen = all.stream()
                .filter(each -> !each.isInternal() && !each.name().equals(REMOTE_LOG_METADATA))
                .filter(each -> isChosen(each.name()))
                .sorted(Comparator.comparing(MetadataResponse.Topic::name)).toList();
        var sources = new ArrayList<Source>();
        if (chosen.isEmpty()) return sources;
        var configs = admin.configs(Admin.TOPIC, chosen.stream().map(MetadataResponse.Topic::name).toList());
        for (MetadataResponse.Topic each : chosen) {
            if (!configs.containsKey(each.name()) && admin.topic(each.name()) == null) {
                noteDeleted(each);
                continue;
            }
            // The request for all topics leaves out those that are refused. The request for one throws the reason.
            var source = new Source(each, sources.size(),
                    configs.computeIfAbsent(each.name(), name -> admin.configs(Admin.TOPIC, name, null)));
            if (source.config(Restore.MARK).isEmpty()) {
                sources.add(source);
                continue;
            }
            leftOut.add(each.name());
            notes.accept("Topic " + each.name() + " is left out, because it is being restored.");
        }
        return sources;
    }

    private void noteDeleted(MetadataResponse.Topic topic) {
        notes.accept("Topic " + topic.name() + " is left out, because it was deleted during the backup.");
    }

    private List<Topic> copySchemasLast(List<Source> sources) {
        Map<Boolean, List<Source>> isSchemas =
                sources.stream().collect(Collectors.partitioningBy(each -> each.topic.name().equals(SCHEMAS)));
        var topics = new ArrayList<>(copy(isSchemas.get(false)));
        topics.addAll(copy(isSchemas.get(true)));
        topics.sort(Comparator.comparing(Topic::name));
        return topics;
    }

    /// A request for the offsets of many partitions fails as a whole if one of their topics is deleted.
    private List<Topic> copy(List<Source> chosen) {
        List<Source> sources = chosen;
        while (!sources.isEmpty()) {
            Map<TopicPartition, Source> owners = owners(sources);
            Map<TopicPartition, Long> starts;
            Map<TopicPartition, Long> ends;
            try {
                awaitTransactions(owners.keySet());
                starts = admin.offsets(owners.keySet(), Admin.EARLIEST);
                ends = admin.offsets(owners.keySet(), Admin.LATEST);
            } catch (Refused e) {
                List<Source> left = e.code() == Errors.UNKNOWN_TOPIC_OR_PARTITION ? withoutDeleted(sources) : sources;
                if (left.size() == sources.size()) throw e;
                sources = left;
                continue;
            }
            Map<TopicPartition, Partition> copied = copy(owners, IS_REPARTITION, starts, ends);
            if (beginsAnotherRound(copied, starts)) continue;
            copied.putAll(copy(owners, IS_REPARTITION.negate(), starts, ends));
            return topics(sources, owners.keySet().stream().map(copied::get).toList());
        }
        return List.of();
    }

    private boolean beginsAnotherRound(Map<TopicPartition, Partition> copied, Map<TopicPartition, Long> starts) {
        TopicPartition overtaken = copied.keySet().stream().filter(each -> copied.get(each).start() > starts.get(each))
                .sorted().findFirst().orElse(null);
        if (overtaken == null) return false;
        if (round == ROUNDS_MAX) {
            notes.accept("The backup may lack results of the records in " + overtaken + ", because their deletion kept"
                    + " overtaking it.");
            return false;
        }
        // The next round builds on the checkpoint, and the files that it replaces are deleted with the checkpoint.
        checkpoint.save();
        round++;
        return true;
    }

    private Set<Uuid> liveTopicIds() {
        return admin.topics().stream().map(MetadataResponse.Topic::topicId).collect(Collectors.toSet());
    }

    private List<Source> withoutDeleted(List<Source> sources) {
        Set<Uuid> live = liveTopicIds();
        var left = new ArrayList<Source>();
        for (Source each : sources) {
            if (live.contains(each.topic.topicId())) left.add(each);
            else noteDeleted(each.topic);
        }
        return left;
    }

    private static Map<TopicPartition, Source> owners(List<Source> sources) {
        var owners = new LinkedHashMap<TopicPartition, Source>();
        for (Source each : sources) {
            for (int i = 0; i < each.topic.partitions().size(); i++) {
                owners.put(new TopicPartition(each.topic.name(), i), each);
            }
        }
        return owners;
    }

    /// @return the partitions of the wanted topics, without those that are gone
    private Map<TopicPartition, Partition> copy(Map<TopicPartition, Source> owners, Predicate<String> isWanted,
            Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
        Set<Uuid> deleted = ConcurrentHashMap.newKeySet();
        List<TopicPartition> names = owners.keySet().stream().filter(each -> isWanted.test(each.topic())).toList();
        List<Partition> copies = Workers.map(admin, names, options.threads(), each -> {
            Source source = owners.get(each);
            if (deleted.contains(source.topic.topicId())) return null;
            try {
                return copy(source, each, starts.get(each), ends.get(each));
            } catch (PartitionLeader.TopicGone _) {
                // It takes seconds to be sure of a deletion, which must not be spent again on each partition.
                Set<Uuid> live = liveTopicIds();
                owners.values().stream().map(it -> it.topic.topicId()).filter(it -> !live.contains(it))
                        .forEach(deleted::add);
                return null;
            }
        });
        var copied = new HashMap<TopicPartition, Partition>();
        for (int i = 0; i < names.size(); i++) if (copies.get(i) != null) copied.put(names.get(i), copies.get(i));
        return copied;
    }

    private Partition copy(Source source, TopicPartition name, long start, long end) {
        String topicId = source.topic.topicId().toString();
        Partition before = earlier.toBuildOn(topicId, name, admin.links().wallMs(), source.compaction());
        String stem = BackupStore.recordFolder(id) + source.number + "-" + name.partition() + "-"
                + (round == 1 ? "" : round + "-");
        Partition copied = new PartitionBackup(store, admin, name, source.topic.topicId(), notes,
                part -> checkpoint.reached(topicId, name, part)).copy(stem, before, start, end);
        try {
            for (RecordFile each : copied.files()) {
                if (options.verifies() && !earlier.has(each)) store.read(each, _ -> {});
            }
        } catch (BackupFailure damaged) {
            checkpoint.forget(topicId, name);
            throw damaged;
        }
        if (copied.files().stream().anyMatch(this::isOwn)) checkpoint.reached(topicId, name, copied);
        return copied;
    }

    /// @param copied in the order of `sources`, with null where a topic is gone
    private List<Topic> topics(List<Source> sources, List<Partition> copied) {
        var topics = new ArrayList<Topic>();
        int at = 0;
        for (Source each : sources) {
            List<Partition> own = copied.subList(at, at += each.topic.partitions().size());
            if (own.contains(null)) {
                noteDeleted(each.topic);
                own.stream().filter(Objects::nonNull).flatMap(it -> it.files().stream()).filter(this::isOwn)
                        .map(RecordFile::key).forEach(store::delete);
                continue;
            }
            int replicas = each.topic.partitions().stream().mapToInt(it -> it.replicaNodes().size()).min().orElse(1);
            topics.add(new Topic(each.topic.name(), each.topic.topicId().toString(), replicas,
                    StateBackup.own(each.configs, StateBackup.OF_TOPIC), StateBackup.inherited(each.configs),
                    List.copyOf(own)));
        }
        assert at == copied.size() : at + " of " + copied.size() + " partitions are in a topic";
        return topics;
    }

    private void awaitTransactions(Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> open = new TreeMap<>(admin.offsets(partitions, Admin.LATEST));
        long deadlineMs = admin.links().nowMs() + TRANSACTIONS_WAIT_MS;
        do {
            var wanted = new TreeMap<TopicPartition, Long>();
            open.keySet().forEach(each -> wanted.put(each, Admin.LATEST));
            admin.offsets(wanted, READ_COMMITTED).forEach((partition, stable) -> {
                if (stable.offset() >= open.get(partition)) open.remove(partition);
            });
        } while (!open.isEmpty() && admin.links().nowMs() < deadlineMs && admin.links().pause());
        if (open.isEmpty()) return;
        notes.accept("A transaction is still open in " + open.keySet().iterator().next() + (open.size() == 1 ? ""
                : " and " + (open.size() - 1) + " more") + ". A restore of this backup aborts it.");
    }

    private void tidy(Manifest.Summary written) {
        try {
            new BackupLeftovers(store).ofCheckpoints(written, true);
            if (options.keep() == 0) return;
            new Pruning(store, written, topic -> isChosen(topic) && !leftOut.contains(topic)).keep(options.keep());
        } catch (BackupFailure | StoreFault e) {
            notes.accept("Not all old backups were removed, because " + e.getMessage() + ".");
        }
    }
}
