package moldau.cli.topic;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.Stopping;
import moldau.cli.terminal.Terminal;
import moldau.cli.terminal.Waiting;
import moldau.client.RebalanceListener;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.records.condition.SearchBounds;

/// `moldau consume TOPIC...`: prints events, from an offset on or as a member of a group.
public final class Consume {
    static final String OFFSET_RESET = "auto.offset.reset";

    private Consume() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Decoding.addTo(Session.grammar("moldau consume TOPIC..."
                + " [--from-beginning | -o offset] [-n count] [--exit] [-p partition]"
                + " [-g group | --share group] [-f format | -o json | -o csv] [--decode] [--where condition]")
                .flag("--from-beginning", "start at the earliest offset")
                .flag("--latest", "read only new records (default)")
                .value("-o,--offset,--output", "offset|json|csv",
                        "where to read: start, end, 42, -10, +5, 100:200, :end, @-5m or @2026-11-01; the value json"
                                + " prints one line of JSON for each record, and csv a table of decoded records")
                .value("--columns", "a,b.c", "with -o csv: the fields to print (default: all)")
                .flag("--plain", "with -o csv: put no apostrophe before texts that a spreadsheet would run as formulas")
                .value("-n,--max", "count", "stop after this many records")
                .flag("--exit", "stop at the current end of the partitions")
                .flag("--follow", "wait for new records at the end (default, except for a range in several partitions)")
                .value("-p,--partition", "number", "use only this partition")
                .value("-g,--group", "group", "join this consumer group, and continue at its committed offsets")
                .value("--share", "group", "join this share group, which delivers each record to one of its members")
                .value("-f,--format", "format", "the output format, such as '%t %p %o %k %v\\n'")
                .flag("--committed", "read only committed records (default); for all, pass"
                        + " -X isolation.level=read_uncommitted")), words);
        if (given == null) return Exit.OK;
        check(given);
        Wanted wanted = Wanted.parse(given.words(), given.grammar());
        if (given.has("--partition") && wanted.only() == null) {
            throw given.grammar().misused("-p can be used with only one topic");
        }
        if (given.has("--share")) ConsumeQueue.check(given, wanted, span(given));
        return Session.run(terminal, given, wanted.only(), cluster -> consume(terminal, given, cluster, wanted));
    }

    private static Span span(Arguments given) {
        Span span = given.has("--from-beginning") ? Span.BEGINNING : Span.LATEST;
        for (String each : offsets(given)) span = Span.parse(each, System.currentTimeMillis(), given.grammar());
        return span;
    }

    private static List<String> offsets(Arguments given) {
        return given.all("--output").stream().filter(each -> !RecordPrinter.LAYOUTS.contains(each)).toList();
    }

    /// How often it is said where to begin.
    private static int starts(Arguments given) {
        return offsets(given).size() + (given.has("--from-beginning") || given.has("--latest") ? 1 : 0);
    }

    /// What would have to be passed over is not taken.
    private static void check(Arguments given) {
        given.exclude("--from-beginning", "--latest");
        given.exclude("--exit", "--follow");
        given.exclude("--group", "--partition");
        Decoding.check(given);
        if (starts(given) > 1) {
            throw given.grammar().misused("give only one of --from-beginning, --latest and -o OFFSET");
        }
        RecordPrinter.check(given);
        Span span = span(given);
        if (given.has("--group") && !span.equals(Span.BEGINNING) && !span.equals(Span.LATEST)) {
            throw given.grammar().misused("a group continues at its committed offsets: with -g, -o can only be start"
                    + " or end, which applies if the group has no offsets yet")
                    .hint("to move the group", "moldau group reset --help");
        }
        if (given.number("--max", 1) < 0) throw given.grammar().misused("--max is at least 0");
    }

    private static int consume(Terminal terminal, Arguments given, ClusterClients cluster, Wanted wanted) {
        // Who names no start and no group begins where the setting says, as a program would.
        boolean isEarliest = starts(given) == 0 && !given.has("--group")
                && given.pairs("-X").getOrDefault(OFFSET_RESET, "").strip().equals("earliest");
        Span span = isEarliest ? Span.BEGINNING : span(given);
        long max = given.number("--max", Long.MAX_VALUE);
        if (max <= 0) return Exit.OK;
        var decoding = new Decoding(terminal, given, cluster);
        var printer = new RecordPrinter(terminal, given, decoding);
        if (given.has("--share")) {
            ConsumeQueue.run(terminal, given, cluster, wanted.words(), span.equals(Span.BEGINNING),
                    printer::printShared);
            return Exit.OK;
        }
        var settings = new HashMap<String, String>();
        Session.choose(settings, given, "--committed", "isolation.level", "read_committed");
        try (Stopping stopping = Stopping.onSignal()) {
            var reading = new Reading(terminal, cluster, printer, stopping, max);
            // What is to be said about a record is said when it is printed.
            reading.findColumnsWith(settings,
                    () -> printer.columnFinder(new Decoding(terminal.withoutErr(), given, cluster)));
            if (given.has("--group")) asMember(reading, given, cluster, wanted, span, settings);
            else alone(reading, given, cluster, wanted.names(cluster, given.grammar()), span, settings);
            printer.finish();
            if (!stopping.isAsked()) decoding.checkCondition(max);
            decoding.explain();
        }
        return Exit.OK;
    }

    private static void alone(Reading reading, Arguments given, ClusterClients cluster, List<String> topics, Span span,
            Map<String, String> settings) {
        ClusterAdmin admin = cluster.admin();
        var partitions = new ArrayList<TopicPartition>();
        if (given.has("--partition")) {
            partitions.add(new TopicPartition(topics.getFirst(), given.integer("--partition", 0, 0)));
        } else {
            partitions.addAll(admin.topics().allPartitions(topics));
        }
        Map<TopicPartition, Long> from = new TreeMap<>(Span.offsets(reading.terminal, admin, partitions, span.from()));
        Map<TopicPartition, Long> ends = admin.offsets().at(partitions, AdminOffsets.LATEST);
        boolean hasEnd = span.to() != null || given.has("--exit");
        // The settings file may be an application's, and a look at some records must not move that application's group.
        boolean commits = given.pairs("-X").containsKey("group.id");
        if (!commits) settings.put("enable.auto.commit", "false");
        if (!cluster.settings().containsKey(OFFSET_RESET)) settings.put(OFFSET_RESET, "earliest");
        reading.preferLongPolls(partitions.size());
        try (PlainConsumer consumer = cluster.consumer(settings);
                Waiting _ = Waiting.tell(reading.terminal, consumer::waitingFor)) {
            Map<TopicPartition, Long> to = !hasEnd ? null : new TreeMap<>(
                    span.to() == null ? ends : Span.offsets(reading.terminal, admin, partitions, span.to()));
            // Of several partitions some may never reach the end of a range, so there it is not waited for by default.
            if (to != null && (given.has("--exit") || partitions.size() > 1 && !given.has("--follow"))) {
                ends.forEach((each, end) -> to.merge(each, end, Math::min));
                reading.stopAtCurrentEnds();
            }
            if (to != null && span.from() instanceof Span.Point.At(long asked)) {
                from.forEach((each, first) -> reading.explainDeleted(each, asked, first));
            }
            // A reader that commits must arrive at the same offsets with and without a condition.
            SearchBounds bounds = commits ? null : reading.bounds();
            Map<TopicPartition, Long> starts = bounds == null ? from : bounds.starts(admin, from, ends);
            if (to != null && bounds != null) to.replaceAll(bounds::end);
            if (to != null) from.keySet().removeIf(each -> starts.get(each) >= to.get(each));
            if (from.isEmpty()) return;
            consumer.assign(from.keySet());
            // What is not written yet is waited for: a broker refuses to be read from there.
            for (TopicPartition each : from.keySet()) consumer.seek(each, Math.min(starts.get(each), ends.get(each)));
            reading.from(from);
            from.forEach((each, offset) -> {
                long end = ends.get(each);
                long wanted = offset > end || to == null ? offset : to.get(each) - 1;
                boolean waits = offset > end || to != null && wanted >= end;
                if (waits) reading.say(each + " ends at " + end + ": waiting for offset " + wanted);
            });
            if (to == null && !given.has("--partition")) {
                for (String topic : topics) {
                    long known = partitions.stream().filter(each -> each.topic().equals(topic)).count();
                    consumer.assignAdded(topic, (int) known);
                }
            }
            reading.until(consumer, to);
        }
    }

    private static void asMember(Reading reading, Arguments given, ClusterClients cluster, Wanted wanted, Span span,
            Map<String, String> settings) {
        if (wanted.pattern() == null) wanted.words().forEach(cluster::topic);
        Session.choose(settings, given, "--group", "group.id", given.get("--group", ""));
        String reset = span.equals(Span.BEGINNING) ? "earliest" : "latest";
        Session.choose(settings, given, "--from-beginning", OFFSET_RESET, reset);
        Session.choose(settings, given, "--latest", OFFSET_RESET, reset);
        if (!offsets(given).isEmpty()) Session.choose(settings, given, "--offset", OFFSET_RESET, reset);
        // The member does not poll while an export finds its columns.
        boolean isExport = given.has("--exit") && given.all("--output").contains("csv");
        if (isExport) cluster.prefer("max.poll.interval.ms", Long.toString(Duration.ofHours(1).toMillis()));
        try (PlainConsumer consumer = cluster.consumer(settings);
                Waiting _ = Waiting.tell(reading.terminal, consumer::waitingFor)) {
            boolean[] isMember = {false};
            var listener = new RebalanceListener() {
                @Override
                public void assigned(Collection<TopicPartition> partitions) {
                    isMember[0] = true;
                }
            };
            if (wanted.pattern() == null) consumer.subscribe(wanted.words(), listener);
            else consumer.subscribe(wanted.pattern(), listener);
            if (!given.has("--exit")) {
                reading.until(consumer, null);
                return;
            }
            reading.untilEndsOfMember(consumer, () -> isMember[0]);
        }
    }
}
