package moldau.cli.topic;

import java.io.PrintStream;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.ReadAsOptions;
import moldau.cli.session.RegistryOption;
import moldau.cli.session.Session;
import moldau.cli.terminal.Stopping;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.Consumer;
import moldau.client.Producer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.key.KeyPartitioner;
import moldau.replay.RangeReader;
import moldau.replay.Replay;
import moldau.replay.ReplayFailure;
import moldau.replay.ReplayPlan;
import moldau.replay.ReplayRequest;
import moldau.replay.ReplayRequest.Option;

/// `moldau replay TOPIC`: sends dead letters back, or other records again.
public final class ReplayCommand {
    /// A generous `max.request.size`, so that the target topic's own limit decides whether a record is too large.
    private static final String REQUEST_BYTES = Integer.toString(32 << 20);
    /// A command has more heap for its records than a request to the console, and so needs fewer requests.
    private static final int BATCH_BYTES = 8 << 20;
    private static final Map<String, String> FETCH_SIZES =
            Map.of("max.partition.fetch.bytes", Integer.toString(2 << 20), "max.poll.records", "5000");
    private static final Map<String, Option> OPTIONS = Map.of("--offset", Option.RANGE, "--again", Option.AGAIN,
            "--by-key", Option.BY_KEY, "--keep-partitions", Option.KEEP_PARTITIONS, "--keep-time", Option.KEEP_TIME,
            "--overwrite", Option.OVERWRITE, "--allow-unchecked", Option.UNCHECKED);

    private ReplayCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, RegistryOption.addTo(ReadAsOptions.addTo(Session.grammar(
                "moldau replay TOPIC [--where condition] [-p partition] [-o offset] [--to topic] [--dry-run | --yes]")
                .value("--where", "condition", "send only records that match, such as 'total > 100 and key = \"a\"'")
                .flag(Decoding.SKIP, Decoding.SKIP_HELP)
                .value("-g,--group", "group", "send only the dead letters of this group")
                .value("-p,--partition", "number", "read only this partition")
                .value("-o,--offset", "offset", "one record, such as 42, or a range: 100:200, 42:end, -10 or @-2h")
                .value("--to", "topic", "the topic to write to (default: the one that each record came from)")
                .flag("--by-key", "choose partitions by the key's hash, as the target's producers do")
                .choice("--partitioner", "java|librdkafka|sarama", "like --by-key, with this client's hash")
                .flag("--keep-partitions", "keep partition numbers in another topic with as many partitions")
                .flag("--keep-time", "keep the records' timestamps (default: the current time)")
                .flag("--again", "also send records that an earlier replay has sent")
                .flag("--overwrite", "also replace newer values and deleted keys in a compacted topic")
                .flag("--allow-unchecked", "also send dead letters whose original cannot be read")
                .value("--journal", "topic",
                        "the topic that remembers what was sent (default: " + ReplayRequest.DEFAULT_JOURNAL + ")")
                .flag("--dry-run", "show what would be sent, and change nothing")
                .flag("-y,--yes", "do not ask for confirmation"))), words);
        if (given == null) return Exit.OK;
        String topic = given.onlyWord("the name of a topic");
        for (String each : List.of(ReadAsOptions.KEY, ReadAsOptions.VALUE)) given.require(each, "--where");
        for (String each : List.of("--by-key", "--partitioner")) given.exclude("--keep-partitions", each);
        if (given.get("--where", "all").isBlank()) throw given.grammar().misused("--where needs a condition");
        Span span = Span.parse(given.get("--offset", "start"), System.currentTimeMillis(), given.grammar());
        return Session.run(terminal, given, topic, cluster -> {
            try {
                return replay(terminal, given, cluster, topic, span);
            } catch (ReplayFailure e) {
                throw failure(e.getMessage());
            }
        });
    }

    private static Failure failure(String message) {
        return Failure.of(Exit.FAILED, "M-2160 REPLAY_INCOMPLETE", message);
    }

    private static int replay(Terminal terminal, Arguments given, ClusterClients cluster, String topic, Span span) {
        var decoding = new Decoding(terminal, given, cluster, Decoding.Use.SEARCH);
        ReplayRequest request = request(terminal, given, cluster.admin(), topic, span, decoding);
        var ofSource = new HashMap<>(RangeReader.OF_SOURCE);
        ofSource.putAll(FETCH_SIZES);
        try (Consumer source = cluster.consumer(ofSource);
                Consumer lookups = cluster.consumer(RangeReader.OF_LOOKUPS);
                Consumer committed = cluster.consumer(RangeReader.OF_COMMITTED)) {
            var replay = new Replay(cluster.admin(), new Replay.Readers(
                    RangeReader.of(source), RangeReader.of(lookups), RangeReader.of(committed)), request, _ -> {});
            ReplayPlan plan = replay.plan(() -> {});
            decoding.checkCondition(Long.MAX_VALUE);
            decoding.tellUnread();
            print(terminal.out(), plan);
            if (given.has("--dry-run")) {
                terminal.out().println("would send " + ReplayPlan.records(plan.count()));
                return Exit.OK;
            }
            String question = "This will send " + ReplayPlan.records(plan.count()) + ".";
            if (plan.count() > 0 && !Session.isConfirmed(terminal, given, question)) return Exit.FAILED;
            List<String> problems = send(terminal, cluster, replay);
            if (problems.isEmpty() && plan.problems().isEmpty()) return Exit.OK;
            throw failure(Stream.concat(plan.problems().stream(), problems.stream()).collect(Collectors.joining(" ")));
        }
    }

    private static ReplayRequest request(
            Terminal terminal, Arguments given, ClusterAdmin admin, String topic, Span span, Decoding decoding) {
        List<TopicPartition> partitions = admin.topics().partitions(topic);
        if (given.has("--partition")) {
            int index = given.integer("--partition", 0, 0);
            if (index >= partitions.size()) throw given.grammar().misused(topic + " has no partition " + index);
            partitions = List.of(partitions.get(index));
        }
        Map<TopicPartition, Long> from = Span.offsets(terminal, admin, partitions, span.from());
        Map<TopicPartition, Long> before =
                span.to() == null ? Map.of() : Span.offsets(terminal, admin, partitions, span.to());
        if (span.to() == null && span.from() instanceof Span.Point.At(long offset)) {
            if (partitions.size() > 1) throw given.grammar().misused("-o " + offset + " names one record: add -p");
            from = Map.of(partitions.getFirst(), offset);
            before = Map.of(partitions.getFirst(), offset + 1);
        }
        var options = EnumSet.noneOf(Option.class);
        OPTIONS.forEach((name, option) -> {
            if (given.has(name)) options.add(option);
        });
        Predicate<Received> condition = given.has("--where") ? record -> decoding.apply(record) != null : null;
        return new ReplayRequest(topic, from, before, condition, given.get("--group", null), given.get("--to", null),
                options, KeyPartitioner.named(given.get("--partitioner", "")),
                given.get("--journal", ReplayRequest.DEFAULT_JOURNAL));
    }

    private static void print(PrintStream out, ReplayPlan plan) {
        if (plan.count() > 0) {
            var samples = new Table("PARTITION", "OFFSET", "TO", "KEY", "VALUE");
            for (ReplayPlan.Sample each : plan.samples()) {
                samples.row(each.partition(), each.offset(), each.target(), Objects.toString(each.key(), "-"),
                        Objects.toString(each.value(), "-"));
            }
            samples.print(out);
            out.println();
        }
        if (plan.count() > plan.samples().size()) {
            var counts = new Table("TO", "RECORDS IN ALL");
            plan.counts().forEach((target, count) -> counts.row(target, count));
            counts.print(out);
            out.println();
        }
        for (String each : plan.problems()) out.println(each);
        for (String each : plan.notes()) out.println(Printable.escape(each));
        for (String each : plan.warnings()) out.println(Printable.escape(each));
        if (plan.sentBefore() > 0) out.println("Add --again to repeat what was sent before.");
        out.flush();
    }

    private static List<String> send(Terminal terminal, ClusterClients cluster, Replay replay) {
        Batching.preferLarge(cluster, replay.targetBytesMax());
        cluster.prefer("max.request.size", REQUEST_BYTES);
        cluster.prefer("compression.type", replay.compression());
        try (Stopping stopping = Stopping.onSignal(); Producer producer = cluster.producer(Replay.PRODUCER_SETTINGS)) {
            try {
                return replay.send(producer, BATCH_BYTES, stopping::isAsked);
            } finally {
                terminal.out().println("sent " + ReplayPlan.records(replay.sent()));
                terminal.out().flush();
            }
        }
    }
}
