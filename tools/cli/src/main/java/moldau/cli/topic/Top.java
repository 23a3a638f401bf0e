package moldau.cli.topic;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import moldau.base.Amounts;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.ProgressLine;
import moldau.cli.terminal.Stopping;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.status.ClientCensus;
import moldau.status.ClientUsage;
import moldau.status.ClusterOverview;

/// `moldau top`: shows the write rate, the busiest topics and the lagging groups, refreshed every two seconds. It works
/// with any Kafka cluster, and sends the same requests as the console's lists. BEHIND is the age of a group's oldest
/// unread record, and LOSES IN is the time until retention may delete that record.
public final class Top {
    private static final String CLEAR = "\u001b[H\u001b[2J";
    private static final int LINES = 10;
    private static final int EVERY_S = 2;
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneOffset.UTC);

    private Top() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau top [--once] [-n 10] [-o json]")
                .flag("--once", "measure for two seconds, print plain text and exit")
                .value("-n,--lines", "count", "the number of topics and groups to show (default: 10)")
                .choice("-o,--output", "json", "with --once, print one line of JSON for each topic and group"), words);
        if (given == null) return Exit.OK;
        int lines = given.integer("--lines", LINES, 1);
        boolean isJson = given.get("--output", "").equals("json");
        return Session.run(terminal, given, null, cluster -> look(terminal, cluster, lines, isJson,
                isJson || given.has("--once") || !terminal.outIsPerson()));
    }

    private static int look(Terminal terminal, ClusterClients cluster, int lines, boolean isJson, boolean isOnce) {
        cluster.prefer("auto.offset.reset", "earliest");
        var overview = new ClusterOverview(cluster::admin, cluster::recordTimes);
        overview.next();
        try (Stopping stopping = Stopping.onSignal()) {
            while (!stopping.isAsked()) {
                TimeUnit.SECONDS.sleep(EVERY_S);
                ClusterOverview.Moment now = overview.next();
                String text = isJson ? json(now, lines) : text(now, lines);
                terminal.out().print(isOnce ? text : CLEAR + text);
                // Scripts parse the output of one measurement, so only a person's screen gets the clients.
                if (!isOnce) printClients(terminal.out(), cluster, lines);
                terminal.out().flush();
                if (isOnce) break;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Exit.OK;
    }

    private static void printClients(PrintStream out, ClusterClients cluster, int lines) {
        List<ClientUsage> busy;
        try {
            busy = ClientCensus.take(cluster.admin(), new ClientCensus.Filter("", "", false), _ -> false).rows()
                    .stream().filter(each -> each.bytesPerSecond() > 0).limit(lines).toList();
        } catch (Refused _) {
            return;
        }
        if (busy.isEmpty()) return;
        out.println();
        ClientsCommand.table(busy).print(out);
    }

    private static String json(ClusterOverview.Moment now, int lines) {
        var text = new StringBuilder();
        for (ClusterOverview.Topic each : now.topics().stream().limit(lines).toList()) {
            text.append(new JsonObject().with("topic", each.name())
                    .with("recordsPerSecond", (long) Math.ceil(each.perSecond()))
                    .with("bytes", each.bytes())).append('\n');
        }
        for (ClusterOverview.Group each : now.groups().stream().limit(lines).toList()) {
            text.append(new JsonObject().with("group", each.name()).with("state", each.state())
                    .with("lag", each.records()).with("behindMs", each.behindMs())
                    .with("leftMs", each.leftMs())).append('\n');
        }
        return text.toString();
    }

    static String text(ClusterOverview.Moment now, int lines) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        double all = 0;
        for (ClusterOverview.Topic each : now.topics()) all += each.perSecond();
        out.println(CLOCK.format(Instant.ofEpochMilli(now.atMs())) + " UTC  " + number(all) + " records/s written, "
                + now.topics().size() + " topics, " + now.groups().size() + " groups, " + now.brokers() + " brokers");
        var topics = new Table("TOPIC", "RECORDS/S", "SIZE");
        for (ClusterOverview.Topic each : now.topics().stream().limit(lines).toList()) {
            topics.row(each.name(), number(each.perSecond()), each.bytes() < 0 ? "-" : ProgressLine.size(each.bytes()));
        }
        if (!now.topics().isEmpty()) {
            out.println();
            topics.print(out);
        }
        var groups = new Table("GROUP", "BEHIND", "LAG", "LOSES IN", "STATE");
        for (ClusterOverview.Group each : now.groups().stream().limit(lines).toList()) {
            groups.row(each.name(), span(each.behindMs()), each.records() < 0 ? "-" : each.records(),
                    span(each.leftMs()), each.state());
        }
        if (!now.groups().isEmpty()) {
            out.println();
            groups.print(out);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private static String number(double perSecond) {
        return String.format(Locale.ROOT, perSecond > 0 && perSecond < 10 ? "%.1f" : "%,.0f", perSecond);
    }

    private static String span(long ms) {
        return ms < 0 ? "-" : Amounts.span(ms);
    }
}
