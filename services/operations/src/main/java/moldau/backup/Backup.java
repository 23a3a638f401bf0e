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
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.backup.Manifest.Partition;
import moldau.backup.Manifest.RecordFile;
import moldau.backup.Manifest.Topic;
import moldau.base.objectstore.StoreFault;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.stored.PartitionLeader;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.MetadataResponse;

/// One backup of a running cluster.
///
/// It copies all partitions up to one [ClusterCut]. The schemas come last, so that no record names a missing one.
///
/// Two things remove records below the cut because of what happens after it. Streams deletes the records of a
/// repartition topic when it has processed them, and compaction removes those that have a newer value. The backup would
/// have neither them nor what replaced them. So such topics come first, and if their copy is overtaken, another round
/// takes a later cut and adds what lies between the two.
public final class Backup {
    /// A quota for this client id limits the rate of backups.
    public static final String CLIENT_ID = "moldau-backup";

    static final String SCHEMAS = "_schemas";
    static final String REMOTE_LOG_METADATA = "__remote_log_metadata";
    private static final String TRANSACTIONS = "__transaction_state";
    /// Internal topics, which are never backed up. They are listed by name, because metadata marks a topic as internal
    /// only for users who may describe it.
    private static final Set<String> INTERNAL =
            Set.of("__consumer_offsets", TRANSACTIONS, "__share_group_state", REMOTE_LOG_METADATA);
    /// The names that Streams gives to repartition topics, also to those of foreign-key joins.
    private static final Predicate<String> IS_REPARTITION =
            Pattern.compile("(?i).*-(repartition|subscription-(registration|response)(-\\d+)?-topic)")
                    .asMatchPredicate();
    private static final int ROUNDS_MAX = 10;

    private final ClusterAdmin admin;
    private final BackupStore store;
    private final Options options;
    private final Consumer<String> notes;
    private final long startedMs;
    private final String id;
    /// Selected topics that exist but could not be backed up. Pruning keeps the older backups that have them.
    private final Set<String> leftOut = new HashSet<>();
    /// What the rounds so far have copied.
    private final Map<CopyKey, Partition> copies = new ConcurrentHashMap<>();
    private final Set<RecordFile> verified = ConcurrentHashMap.newKeySet();
    /// The partitions that have lost records of this round's cut before they were copied.
    private final Set<TopicPartition> overtaken = new ConcurrentSkipListSet<>();
    private final List<String> flaws = new ArrayList<>();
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

    private record CopyKey(Uuid topicId, int partition) {}

    /// The topics of one round, and where they end.
    ///
    /// @param replaced the topics that were deleted and created again while the cut was taken
    private record Round(List<Source> sources, ClusterCut cut, Set<String> replaced) {}

    private record Source(MetadataResponse.Topic topic, int number, List<DescribeConfigsResponse.Config> configs) {
        String config(String key) {
            return configs.stream().filter(each -> each.name().equals(key) && each.value() != null)
                    .map(DescribeConfigsResponse.Config::value).findFirst().orElse("");
        }

        boolean isSchemas() {
            return topic.name().equals(SCHEMAS);
        }

        boolean mayBeOvertaken() {
            return IS_REPARTITION.test(topic.name()) || compaction() != null;
        }

        /// @return null if the topic is not compacted
        EarlierCopies.Compaction compaction() {
            return !config("cleanup.policy").contains("compact") ? null : new EarlierCopies.Compaction(
                    Long.parseLong(config("delete.retention.ms")), Long.parseLong(config("max.compaction.lag.ms")));
        }
    }

    /// @param notes gets a sentence for each thing that the operator should know; called on several threads
    public Backup(ClusterAdmin admin, BackupStore store, Options options, Consumer<String> notes) {
        this.admin = admin;
        this.store = store;
        this.options = options;
        // Report each note only once, because every round would repeat it.
        Set<String> said = ConcurrentHashMap.newKeySet();
        this.notes = note -> {
            if (said.add(note)) notes.accept(note);
        };
        this.startedMs = admin.wallMs();
        this.id = BackupStore.idAt(startedMs);
    }

    public Manifest run() {
        var begun = new Manifest.Summary(id, admin.nodes().describe().clusterId(), startedMs, startedMs, 0, 0, 0,
                selection(), false, store.keyPair());
        try (BackupLock lock = BackupLock.take(store, id, admin::wallMs)) {
            checkpoint = new Checkpoint(store, begun, admin::wallMs);
            Manifest manifest;
            try {
                manifest = copyCluster(begun);
                lock.checkHeld();
                write(manifest);
                lock.completed();
            } catch (RuntimeException failure) {
                keepProgress(begun, lock, failure);
                throw failure;
            }
            tidy(manifest.summary());
            return manifest;
        }
    }

    private Manifest copyCluster(Manifest.Summary begun) {
        ClusterState state = new Inventory(admin, notes).readWithoutGroups();
        List<String> uncopied = new UncopiedState(admin).ofBackup();
        List<MetadataResponse.Topic> all = admin.topics().list();
        checkHidden(all);
        List<Source> sources = sources(all);
        var key = new KeyRequirement(admin, store, notes);
        if (!store.encrypts()) key.checkNotDemanded();
        boolean isExempt = !store.encrypts() && !options.allowsUnencrypted() && key.check(state, tierLeaders(sources));
        earlier = new EarlierCopies(store, checkpoint, begun, options.isFull(), all, notes);
        Round last = copyInRounds(all, sources);
        var topics = new ArrayList<>(topics(last.sources));
        topics.addAll(copySchemas(last.cut));
        topics.sort(Comparator.comparing(Topic::name));
        flaws.forEach(notes);
        last.cut.groups().stream().filter(ClusterState.GroupOffsets::lacksState).forEach(each -> notes.accept(
                "The backup has only the start offsets of share group " + each.group() + "."));
        long bytes = topics.stream().mapToLong(Topic::bytes).sum();
        long newBytes = Manifest.files(topics).stream().filter(this::isOwn).mapToLong(RecordFile::bytes).sum();
        assert newBytes <= bytes : newBytes + " of " + bytes;
        var summary = new Manifest.Summary(id, begun.clusterId(), startedMs, admin.wallMs(), topics.size(),
                bytes, newBytes, selection(), isExempt, begun.keyPair());
        return new Manifest(summary, topics, state.with(last.cut.groups()).withoutOffsetsOf(last.replaced),
                new Manifest.Coverage(last.cut.wallMs(), uncopied, flaws));
    }

    /// Returns the leaders of tiered partitions. If one has no leader, returns all brokers, since any may become its
    /// leader.
    private List<Integer> tierLeaders(List<Source> sources) {
        List<Integer> leaders = sources.stream().filter(each -> each.config("remote.storage.enable").equals("true"))
                .flatMap(each -> each.topic.partitions().stream()).map(each -> each.leaderId()).distinct().toList();
        return !leaders.contains(-1) ? leaders
                : admin.nodes().describe().brokers().stream().map(each -> each.brokerId()).toList();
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
            store.awaitListed(BackupStore.checkpointKey(id));
            new BackupLeftovers(store, id).ofCheckpoints(begun, false);
        } catch (BackupFailure | StoreFault e) {
            failure.addSuppressed(e);
        }
    }

    /// Fails if the user may not describe a selected topic. Metadata omits such topics, so the backup would look
    /// complete, and pruning would delete the backups that have them.
    private void checkHidden(List<MetadataResponse.Topic> visible) {
        var names = new TreeSet<>(admin.configs().configured(AdminConfigs.TOPIC));
        visible.forEach(each -> names.remove(each.name()));
        names.removeIf(name -> INTERNAL.contains(name) || !isChosen(name));
        if (names.isEmpty()) return;
        for (MetadataResponse.Topic each : admin.topics().withBrokers(List.copyOf(names)).topics()) {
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

    /// Returns the topics that were deleted and created again between two listings. Their groups' offsets may belong to
    /// the deleted topic, and would skip records of the new one.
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
        var configs = admin.configs().withDurability(admin.configs().ofEach(AdminConfigs.TOPIC,
                chosen.stream().map(MetadataResponse.Topic::name).toList(), null));
        for (MetadataResponse.Topic each : chosen) {
            if (!configs.containsKey(each.name()) && admin.topics().find(each.name()) == null) {
                noteDeleted(each);
                continue;
            }
            // The request for all topics leaves out those that are refused. The request for one throws the reason.
            var source = new Source(each, sources.size(),
                    configs.computeIfAbsent(each.name(), name -> admin.configs().of(AdminConfigs.TOPIC, name, null)));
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

    /// Copies all topics but the schemas.
    private Round copyInRounds(List<MetadataResponse.Topic> listed, List<Source> chosen) {
        List<MetadataResponse.Topic> before = listed;
        for (;; round++) {
            var sources = new ArrayList<>(round == 1 ? chosen : sources(before));
            sources.removeIf(Source::isSchemas);
            ClusterCut cut = cut(sources, partitions -> ClusterCut.take(admin, store + id, partitions, notes));
            List<MetadataResponse.Topic> after = admin.topics().list();
            boolean lacksPartitions = cut.standing() == CommitPause.Standing.SETTLED && hasGrown(before, after);
            overtaken.clear();
            copy(sources.stream().filter(Source::mayBeOvertaken).toList(), cut);
            if (overtaken.isEmpty() && !lacksPartitions || round == ROUNDS_MAX) {
                noteFlaws(cut, lacksPartitions);
                copy(sources.stream().filter(each -> !each.mayBeOvertaken()).toList(), cut);
                return new Round(sources, cut, createdAgain(before, after));
            }
            // The files that the next round replaces are deleted with the checkpoint.
            checkpoint.save();
            before = admin.topics().list();
        }
    }

    /// Whether partitions were created after the topics were listed. A transaction in the backup may have written to
    /// them.
    private boolean hasGrown(List<MetadataResponse.Topic> before, List<MetadataResponse.Topic> after) {
        var counts = new HashMap<Uuid, Integer>();
        before.forEach(each -> counts.put(each.topicId(), each.partitions().size()));
        return after.stream().filter(each -> !each.isInternal() && isChosen(each.name()))
                .anyMatch(each -> each.partitions().size() > counts.getOrDefault(each.topicId(), 0));
    }

    private void noteFlaws(ClusterCut cut, boolean lacksPartitions) {
        String split = "The backup may have only a part of some transactions, because ";
        boolean hasTransactions = cut.standing() != CommitPause.Standing.UNSUPPORTED
                || admin.configs().configured(AdminConfigs.TOPIC).contains(TRANSACTIONS);
        if (hasTransactions) cut.flaw().ifPresent(why -> flaws.add(split + why + "."));
        if (lacksPartitions) flaws.add(split + "partitions kept being created.");
        overtaken.stream().findFirst().ifPresent(first -> flaws.add("The backup may lack or repeat results of the"
                + " records in " + first + ", because their deletion or compaction kept overtaking it."));
    }

    /// Copies the schema topic, which is looked up again because it may have been created during the backup. A new
    /// round number keeps its file names distinct.
    private List<Topic> copySchemas(ClusterCut others) {
        round++;
        List<Source> schemas = sources(admin.topics().list().stream().filter(each -> each.name().equals(SCHEMAS))
                .toList());
        ClusterCut cut = cut(schemas, all -> ClusterCut.endingNow(admin, List.of(), all, others.standing()));
        copy(schemas, cut);
        return topics(schemas);
    }

    /// Reads the offsets at which the backup ends. That request fails as a whole if a topic was deleted, so it is
    /// retried without such topics.
    ///
    /// @param sources deleted topics are removed from this list
    private ClusterCut cut(List<Source> sources, Function<Set<TopicPartition>, ClusterCut> take) {
        while (true) {
            try {
                return take.apply(owners(sources).keySet());
            } catch (Refused e) {
                if (e.code() != Errors.UNKNOWN_TOPIC_OR_PARTITION || !removeDeleted(sources)) throw e;
            }
        }
    }

    private Set<Uuid> liveTopicIds() {
        return admin.topics().list().stream().map(MetadataResponse.Topic::topicId).collect(Collectors.toSet());
    }

    private boolean removeDeleted(List<Source> sources) {
        Set<Uuid> live = liveTopicIds();
        Predicate<Source> isDeleted = each -> !live.contains(each.topic.topicId());
        sources.stream().filter(isDeleted).forEach(each -> noteDeleted(each.topic));
        return sources.removeIf(isDeleted);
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

    /// Copies each partition up to its end offset in `cut`, and records it in [#copies]. A deleted partition is removed
    /// from there.
    private void copy(List<Source> sources, ClusterCut cut) {
        Map<TopicPartition, Source> owners = owners(sources);
        var busy = new ArrayList<TopicPartition>();
        for (List<TopicPartition> some : Portions.of(owners.keySet())) {
            var quiet = QuietPartitions.read(admin,
                    Workers.map(admin, some, Workers.WAITING_THREADS, each -> need(owners.get(each), each, cut)));
            var isQuiet = some.stream().collect(Collectors.partitioningBy(quiet::has));
            copyEach(isQuiet.get(true), owners, cut, quiet);
            busy.addAll(isQuiet.get(false));
        }
        copyEach(busy, owners, cut, QuietPartitions.NONE);
    }

    private QuietPartitions.Need need(Source source, TopicPartition name, ClusterCut cut) {
        Partition before = toBuildOn(source, name);
        long from = Math.max(cut.starts().get(name), before == null ? 0 : before.end());
        return new QuietPartitions.Need(
                name, source.topic.topicId(), before == null ? -1 : before.lastEpoch(), from, cut.ends().get(name));
    }

    /// Returns what an earlier round or backup has copied, or null.
    private Partition toBuildOn(Source source, TopicPartition name) {
        Uuid topicId = source.topic.topicId();
        return copies.get(new CopyKey(topicId, name.partition())) instanceof Partition soFar ? soFar
                : earlier.toBuildOn(topicId.toString(), name, admin.wallMs(), source.compaction());
    }

    private void copyEach(List<TopicPartition> partitions, Map<TopicPartition, Source> owners, ClusterCut cut,
            QuietPartitions quiet) {
        Set<Uuid> deleted = ConcurrentHashMap.newKeySet();
        Workers.map(admin, partitions, options.threads(), each -> {
            Source source = owners.get(each);
            var key = new CopyKey(source.topic.topicId(), each.partition());
            Partition before = toBuildOn(source, each);
            copies.remove(key);
            try {
                if (!deleted.contains(key.topicId)) copies.put(key, copy(source, each, before, cut, quiet));
            } catch (PartitionLeader.TopicGone _) {
                // It takes seconds to be sure of a deletion, which must not be spent again on each partition.
                Set<Uuid> live = liveTopicIds();
                owners.values().stream().map(it -> it.topic.topicId()).filter(it -> !live.contains(it))
                        .forEach(deleted::add);
            }
            return null;
        });
    }

    /// @param before see [#toBuildOn]
    private Partition copy(
            Source source, TopicPartition name, Partition before, ClusterCut cut, QuietPartitions quiet) {
        String topicId = source.topic.topicId().toString();
        String stem = BackupStore.recordFolder(id) + source.number + "-" + name.partition() + "-"
                + (round == 1 ? "" : round + "-");
        var backup = new PartitionBackup(store, admin, name, source.topic.topicId(), notes, startedMs,
                part -> checkpoint.reached(topicId, name, part));
        backup.use(quiet);
        long start = cut.starts().get(name);
        long end = cut.ends().get(name);
        Partition copied = backup.copy(stem, before, start, end, source.compaction() != null);
        if (copied.end() > end || copied.start() > start && IS_REPARTITION.test(name.topic())) overtaken.add(name);
        try {
            for (RecordFile each : copied.files()) {
                if (options.verifies() && !earlier.has(each) && verified.add(each)) store.read(each, _ -> {});
            }
        } catch (BackupFailure damaged) {
            checkpoint.forget(topicId, name);
            throw damaged;
        }
        if (copied.files().stream().anyMatch(this::isOwn)) checkpoint.reached(topicId, name, copied);
        return copied;
    }

    /// The topics of which all partitions are copied.
    private List<Topic> topics(List<Source> sources) {
        var topics = new ArrayList<Topic>();
        for (Source each : sources) {
            List<Partition> own = IntStream.range(0, each.topic.partitions().size())
                    .mapToObj(i -> copies.get(new CopyKey(each.topic.topicId(), i))).filter(Objects::nonNull).toList();
            if (own.size() == each.topic.partitions().size()) {
                topics.add(Inventory.topic(each.topic, each.configs).with(own));
                continue;
            }
            noteDeleted(each.topic);
            own.stream().flatMap(it -> it.files().stream()).filter(this::isOwn).map(RecordFile::key)
                    .forEach(store::delete);
        }
        return topics;
    }

    private void tidy(Manifest.Summary written) {
        try {
            store.awaitListed(BackupStore.manifestKey(id));
            new BackupLeftovers(store, id).ofCheckpoints(written, true);
            if (options.keep() == 0) return;
            new Pruning(store, written, topic -> isChosen(topic) && !leftOut.contains(topic)).keep(options.keep());
        } catch (BackupFailure | StoreFault e) {
            notes.accept("Not all old backups were removed, because " + e.getMessage() + ".");
        }
    }
}
