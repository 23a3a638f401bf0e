package moldau.cli.mirror;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import moldau.base.Amounts;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.ProgressLine;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.TopicPartition;
import moldau.status.MirrorStatus;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.MirrorReport;

/// `moldau mirror status`.
final class MirrorListing {
    private MirrorListing() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau mirror status [NAME] [--partitions]")
                .flag("--partitions", "show each partition instead of each topic")
                .choice("-o,--output", "json", "print one line of JSON for each mirror"), words);
        if (given == null) return Exit.OK;
        String name = given.word(null);
        return Session.run(terminal, given, null, cluster -> {
            List<MirrorStatus> all = name == null ? MirrorStatus.all(cluster.admin())
                    : List.of(MirrorCommand.status(cluster.admin(), name));
            for (MirrorStatus each : all) {
                if (given.has("--output")) terminal.out().println(json(each));
                else print(terminal, each, given.has("--partitions"));
            }
            if (all.isEmpty() && terminal.outIsPerson()) terminal.out().println("no mirrors");
            return all.stream().allMatch(each -> each.stopped().isEmpty()) ? Exit.OK : Exit.FAILED;
        });
    }

    private static void print(Terminal terminal, MirrorStatus status, boolean byPartition) {
        MirrorDefinition mirror = status.definition();
        terminal.out().println(Printable.escape("mirror " + mirror.name() + " from " + mirror.sourceText() + " is "
                + mirror.phase() + ", with topics " + mirror.topics() + (mirror.bytesPerSecond() == 0 ? ""
                        : ", at most " + ProgressLine.size(mirror.bytesPerSecond()) + "/s for each broker")));
        if (!status.topics().isEmpty()) (byPartition ? partitions(status) : topics(status)).print(terminal.out());
        printStopped(terminal, mirror.name(), status.stopped());
        for (MirrorReport.Note each : status.notes()) {
            terminal.out().println(each.kind() + ": " + MirrorCommand.printable(each.text()));
        }
        printSteps(terminal, status);
    }

    static void printSteps(Terminal terminal, MirrorStatus status) {
        if (!status.steps().isEmpty()) MirrorCommand.say(terminal, behind(status));
    }

    static String behind(MirrorStatus status) {
        return "behind: " + status.steps().stream().map(each -> each.name() + ' ' + seconds(each.lagMs()))
                .collect(Collectors.joining(", "));
    }

    private static Table topics(MirrorStatus status) {
        var table = new Table("TOPIC", "PARTITIONS", "STATE", "LAG", "BEHIND", "");
        for (MirrorStatus.TopicSum each : status.byTopic()) {
            table.row(each.topic(), each.partitions(), each.state(), known(each.lag()), seconds(each.lagMs()),
                    each.state().equals("stopped") ? "" : each.reason());
        }
        return table;
    }

    private static Table partitions(MirrorStatus status) {
        var table = new Table("PARTITION", "STATE", "START", "END", "SOURCE END", "LAG", "BEHIND", "");
        for (MirrorProgress each : status.partitions()) {
            table.row(each.name(), each.state(), each.start(), each.end(), known(each.sourceEnd()), known(each.lag()),
                    seconds(each.lagMs()), each.state() == MirrorProgress.State.STOPPED ? "" : each.reason());
        }
        for (TopicPartition each : status.unknown()) table.row(each, "unknown", "?", "?", "?", "?", "?", "");
        return table;
    }

    static void printStopped(Terminal terminal, String mirror, List<MirrorProgress> stopped) {
        String resume = "moldau mirror resume " + mirror;
        for (MirrorProgress each : stopped) {
            terminal.out().println("stopped: " + each.name() + ": " + Printable.escape(each.reason()));
        }
        if (stopped.stream().anyMatch(each -> each.remedy().startsWith(MirrorProgress.SKIP))) {
            terminal.out().println("  to go on without what is missing: " + resume + " --accept-loss");
        }
        if (stopped.stream().anyMatch(each -> each.remedy().startsWith(MirrorProgress.CUT))) {
            terminal.out().println("  to save those records and remove them: " + resume + " --truncate DIRECTORY");
        }
    }

    private static String known(long number) {
        return number < 0 ? "?" : Long.toString(number);
    }

    private static String seconds(long ms) {
        return ms < 0 ? "?" : ms < 10_000 ? String.format(Locale.ROOT, "%.1f s", ms / 1000.0) : Amounts.span(ms);
    }

    private static JsonObject json(MirrorStatus status) {
        var partitions = new ArrayList<JsonObject>();
        for (MirrorProgress each : status.partitions()) {
            partitions.add(new JsonObject().with("topic", each.topic()).with("partition", each.partition())
                    .with("state", each.state().toString()).with("start", each.start()).with("end", each.end())
                    .with("sourceEnd", orNull(each.sourceEnd())).with("lag", orNull(each.lag()))
                    .with("lagMs", orNull(each.lagMs())).with("reason", each.reason()));
        }
        for (TopicPartition each : status.unknown()) {
            partitions.add(new JsonObject().with("topic", each.topic()).with("partition", each.partition())
                    .with("state", "unknown"));
        }
        List<JsonObject> notes = status.notes().stream()
                .map(each -> new JsonObject().with("kind", each.kind().toString()).with("text", each.text())).toList();
        List<JsonObject> steps = status.steps().stream()
                .map(each -> new JsonObject().with("name", each.name()).with("lagMs", orNull(each.lagMs()))).toList();
        MirrorDefinition mirror = status.definition();
        return new JsonObject().with("name", mirror.name()).with("source", mirror.sourceText())
                .with("state", mirror.phase().toString()).with("topics", mirror.topics())
                .with("partitions", partitions).with("notes", notes).with("steps", steps);
    }

    private static Long orNull(long number) {
        return number < 0 ? null : number;
    }
}
