package moldau.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.client.Producer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.replay.ReplayRequest.Option;
import moldau.replay.ReplayTally.Kind;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.MetadataResponse;

/// One replay. [#plan] reads the topic and changes nothing. [#send] reads the chosen records again and sends them, so
/// records that arrive in between are left for the next replay. Both block.
public final class Replay {
    /// The producer must keep the order, and must give a record up before its claim in the journal expires.
    public static final Map<String, String> PRODUCER_SETTINGS = Map.of("acks", "all", "enable.idempotence", "true",
            "max.block.ms", "10000", "delivery.timeout.ms", "10000", "request.timeout.ms", "9000", "linger.ms", "25");
    /// The heap that the first batch may take, and the records of any batch that are on their way at once.
    public static final int BATCH_BYTES = 1 << 20;

    private static final int GROUPS_NAMED_MAX = 10;

    private final ClusterAdmin admin;
    private final RangeReader source;
    private final ReplayRequest request;
    private final LongConsumer memory;
    private final ReplayRouting routing;
    private final ReplayJournal journal;
    private ReplaySelection selection;
    private ReplayPlan plan;
    private ReplaySender sender;

    /// @param source has the settings [RangeReader#OF_SOURCE]
    /// @param lookups has the settings [RangeReader#OF_LOOKUPS]
    /// @param committed has the settings [RangeReader#OF_COMMITTED], and may leave out the content of large records
    public record Readers(RangeReader source, RangeReader lookups, RangeReader committed) {}

    /// @param memory is told the bytes that the replay is about to hold, and may throw
    public Replay(ClusterAdmin admin, Readers readers, ReplayRequest request, LongConsumer memory) {
        this.admin = admin;
        this.source = readers.source;
        this.request = request;
        this.memory = memory;
        if (request.topic().equals(request.journal())) throw new ReplayFailure("The journal cannot be replayed.");
        if (request.target() != null) existing(request.target());
        memory.accept(OriginalRecords.CACHE_BYTES + BATCH_BYTES);
        routing = new ReplayRouting(admin, request, readers, memory);
        journal = new ReplayJournal(admin, readers.lookups, request.journal(), existing(request.topic()), memory);
    }

    private MetadataResponse.Topic existing(String name) {
        MetadataResponse.Topic topic = admin.topics().find(name);
        if (topic == null) throw new ReplayFailure("The topic " + name + " does not exist.");
        return topic;
    }

    /// @param check runs for each record that is read, and may throw to end the planning
    public ReplayPlan plan(Runnable check) {
        journal.load();
        var notes = new ArrayList<String>();
        Map<TopicPartition, Long> before = ends(notes);
        // Records that are not dead letters need a target, a condition or a range, so that a wrong topic name cannot
        // append a whole topic to itself.
        boolean takesPlain = request.target() != null || request.condition() != null || request.has(Option.RANGE);
        select(before, takesPlain, check);
        if (selection.feedsDeadLetterTopic()) {
            takesPlain = false;
            select(before, false, check);
        }
        if (routing.compacted.read(check)) select(before, takesPlain, check);
        if (request.isOfOneRecord() && !selection.hasSeenRecord()) {
            throw new ReplayFailure(request.topic() + " has no committed record at that offset.");
        }
        ReplayTally tally = selection.tally;
        notes.addAll(tally.sentences(Kind.NOTE));
        SortedMap<TopicPartition, Long> counts = selection.counts();
        if (!counts.isEmpty()) notes.addAll(effects());
        plan = new ReplayPlan(before, counts, selection.samples, tally.count(ReplayTally.Remark.SENT_BEFORE),
                notes, counts.isEmpty() ? List.of() : warnings(), tally.sentences(Kind.PROBLEM));
        return plan;
    }

    /// Returns the `compression.type` with which the planned records fit into their topics.
    public String compression() {
        return selection.compression.name().toLowerCase(Locale.ROOT);
    }

    /// Returns the size of the largest batch that all topics of the planned records take.
    public int targetBytesMax() {
        return targets().stream().mapToInt(routing.topics::batchBytesMax).min().orElse(0);
    }

    private Map<TopicPartition, Long> ends(List<String> notes) {
        Map<TopicPartition, Long> written = admin.offsets().at(request.from().keySet(), AdminOffsets.LATEST);
        var ends = new TreeMap<TopicPartition, Long>();
        source.consumer().endOffsets(written.keySet()).forEach((each, stable) -> {
            long wanted = Math.min(written.get(each), request.before().getOrDefault(each, Long.MAX_VALUE));
            if (stable < wanted) notes.add("An open transaction hides " + each + " from offset " + stable + " on.");
            ends.put(each, Math.min(stable, wanted));
        });
        return ends;
    }

    private void select(Map<TopicPartition, Long> before, boolean takesPlainRecords, Runnable check) {
        selection = new ReplaySelection(request, routing, journal, memory, takesPlainRecords);
        var ranges = before.keySet().stream()
                .map(each -> new RangeReader.Range(each, request.from().get(each), before.get(each))).toList();
        source.read(ranges, () -> false, record -> {
            check.run();
            selection.consider(record, check);
        });
    }

    private List<String> targets() {
        return selection.counts().keySet().stream().map(TopicPartition::topic).distinct().toList();
    }

    private List<String> warnings() {
        var warnings = new ArrayList<>(selection.tally.sentences(Kind.WARNING));
        warnings.addAll(journal.doubts());
        return warnings;
    }

    private List<String> effects() {
        var effects = new ArrayList<>(routing.notes);
        List<String> targets = targets();
        List<String> groups = groupsReading(targets);
        effects.add("Other groups will see these records too: every consumer of " + String.join(", ", targets)
                + " gets them" + (groups.isEmpty() ? "." : ", including " + String.join(", ", groups) + "."));
        effects.add(request.has(Option.KEEP_TIME)
                ? "They keep their timestamps, so retention or a time to live may remove old ones at once."
                : "They get the current time as their timestamp.");
        effects.add("The topic " + request.journal() + " remembers what was sent, and is created if it is missing.");
        return effects;
    }

    private List<String> groupsReading(List<String> topics) {
        // The names are only examples, and the warning holds without those whose requests fail.
        var brokers = admin.nodes().describe().brokers().stream().map(DescribeClusterResponse.Broker::brokerId)
                .toList();
        var byIsShared = admin.groups().listAt(brokers).awaitOneRound().successes().values().stream()
                .flatMap(List::stream)
                .collect(Collectors.partitioningBy(each -> each.groupType().equalsIgnoreCase("share"),
                        Collectors.mapping(ListGroupsResponse.Group::groupId, Collectors.toList())));
        return Stream.of(admin.groupOffsets().committed(byIsShared.get(false)),
                        admin.shareOffsets().starts(byIsShared.get(true)))
                .flatMap(call -> call.awaitOneRound().successes().entrySet().stream())
                .filter(each -> each.getValue().keySet().stream().anyMatch(at -> topics.contains(at.topic())))
                .map(Map.Entry::getKey).sorted().limit(GROUPS_NAMED_MAX).toList();
    }

    /// Sends what [#plan] has chosen. After a failure, another replay sends the rest.
    ///
    /// @param producer has the timeouts and guarantees of [#PRODUCER_SETTINGS]
    /// @param batchBytesMax how much heap the records may take that are sent at once. The replay has charged only
    ///     [#BATCH_BYTES] to its memory.
    /// @param isStopped ends the replay early
    /// @return sentences about planned records that were not sent
    public List<String> send(Producer producer, int batchBytesMax, BooleanSupplier isStopped) {
        sender = new ReplaySender(admin, producer, journal, batchBytesMax);
        journal.storeFindings(producer);
        journal.dateLoss(producer);
        if (plan.count() > 0) journal.createIfMissing();
        routing.compacted.readNew();
        source.read(selection.ranges(), isStopped, this::sendIfChosen);
        sender.flush(isStopped);
        var problems = new ArrayList<>(sender.tally.sentences(Kind.PROBLEM));
        long missed = plan.count() - sent() - sender.tally.count(ReplayTally.Remark.TOO_LARGE);
        assert missed >= 0 : missed;
        if (missed > 0) {
            String why = isStopped.getAsBoolean() ? "the replay was stopped"
                    : "they were deleted, or their keys were written, after the preview";
            problems.add("Not sent, because " + why + ": " + ReplayPlan.records(missed) + ".");
        }
        return problems;
    }

    private void sendIfChosen(Received stored) {
        ReplayRecord record = ReplayRecord.of(stored);
        if (!selection.chosen.contains(record.sentTo(routing.target(record)))) return;
        ReplayRecord whole = routing.completed(record);
        if (whole.isLost() || routing.compacted.hasChanged(whole, routing.target(record))) return;
        sender.add(whole, routing.event(whole));
    }

    /// Returns how many records the brokers have acknowledged, also after [#send] has failed.
    public long sent() {
        return sender == null ? 0 : sender.sent();
    }
}
