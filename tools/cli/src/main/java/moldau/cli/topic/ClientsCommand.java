package moldau.cli.topic;

import java.util.List;
import moldau.base.Amounts;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.records.json.PlainJson;
import moldau.status.ClientCensus;
import moldau.status.ClientUsage;

/// `moldau clients`: lists who writes and reads each topic, and who is refused.
public final class ClientsCommand {

    private ClientsCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal,
                Session.grammar("moldau clients [--topic NAME] [--user NAME] [--all] [-o json]")
                        .value("--topic", "name", "show only the clients of this topic")
                        .value("--user", "name", "show only the clients of this user")
                        .flag("--all", "also show the nodes' own clients")
                        .choice("-o,--output", "json", "print one line of JSON for each client and topic"), words);
        if (given == null) return Exit.OK;
        var filter = new ClientCensus.Filter(given.get("--topic", ""), given.get("--user", ""), given.has("--all"));
        return Session.run(terminal, given, given.get("--topic", null), cluster -> {
            ClientCensus census = ClientCensus.take(cluster.admin(), filter, _ -> false);
            if (census.observedMs() < 0) {
                throw Failure.of(Exit.FAILED, "M-2245 CLIENTS_NOT_OBSERVED",
                        "no broker lists its clients. " + census.gaps().getFirst());
            }
            // A misspelled topic must not look like one that nobody uses.
            if (census.rows().isEmpty() && !filter.topic().isEmpty()) {
                cluster.admin().topics().partitions(filter.topic());
            }
            if (given.has("-o")) {
                for (ClientUsage each : census.rows()) terminal.out().println(PlainJson.write(each.json()));
            } else {
                if (!census.rows().isEmpty()) table(census.rows()).print(terminal.out());
                terminal.out().println((census.rows().isEmpty() ? "" : "\n") + census.coverage());
            }
            census.gaps().forEach(terminal.err()::println);
            return Exit.OK;
        });
    }

    static Table table(List<ClientUsage> rows) {
        var table = new Table("TOPIC", "ACTIVITY", "CLIENT", "USER", "HOST", "SOFTWARE", "RATE", "BYTES", "RECORDS",
                "ACKS", "IDLE", "REMARKS");
        for (ClientUsage each : rows) {
            var client = each.client();
            table.row(dash(each.topic()), each.activity(),
                    client.isOthers() ? "(others)" : dash(client.clientId()) + (client.isNode() ? " (node)" : ""),
                    dash(client.user()), dash(client.host()), dash(each.software()),
                    each.hasTraffic() ? Amounts.size(each.bytesPerSecond()) + "/s" : "-",
                    each.hasTraffic() ? Amounts.size(each.use().byteCount()) : "-",
                    each.hasWritten() ? each.use().recordCount() : "-", dash(each.acks()),
                    Amounts.span(each.idleMs()), dash(String.join("; ", each.remarks())));
        }
        return table;
    }

    private static String dash(String text) {
        return text == null || text.isEmpty() ? "-" : text;
    }
}
