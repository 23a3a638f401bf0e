package moldau.cli.mirror;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import moldau.base.Printable;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Durations;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Json;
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
        return ms < 0 ? "?" : ms < 10_000 ? String.format(Locale.ROOT, "%.1f s", ms / 1000.0) : Durations.text(ms);
    }

    private static Json json(MirrorStatus status) {
        MirrorDefinition mirror = status.definition();
        var json = new Json().begin().put("name", mirror.name()).put("source", mirror.sourceText())
                .put("state", mirror.phase().toString()).put("topics", mirror.topics()).beginList("partitions");
        for (MirrorProgress each : status.partitions()) {
            json.begin().put("topic", each.topic()).put("partition", each.partition())
                    .put("state", each.state().toString()).put("start", each.start()).put("end", each.end());
            put(json, "sourceEnd", each.sourceEnd());
            put(json, "lag", each.lag());
            put(json, "lagMs", each.lagMs());
            json.put("reason", each.reason()).end();
        }
        for (TopicPartition each : status.unknown()) {
            json.begin().put("topic", each.topic()).put("partition", each.partition()).put("state", "unknown").end();
        }
        json.endList().beginList("notes");
        for (MirrorReport.Note each : status.notes()) {
            json.begin().put("kind", each.kind().toString()).put("text", each.text()).end();
        }
        json.endList().beginList("steps");
        for (MirrorReport.Step each : status.steps()) {
            put(json.begin().put("name", each.name()), "lagMs", each.lagMs());
            json.end();
        }
        return json.endList().end();
    }

    private static void put(Json json, String name, long number) {
        json.putJson(name, number < 0 ? "null" : Long.toString(number));
    }
}
