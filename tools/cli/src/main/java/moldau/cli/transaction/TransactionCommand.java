package moldau.cli.transaction;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.options.CommandNames;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.engine.admin.AdminTransactions;
import moldau.wire.message.DescribeTransactionsResponse;

/// `moldau txn ls|describe|abort`.
public final class TransactionCommand {
    private static final List<String> OPEN = List.of("Ongoing", "PrepareCommit", "PrepareAbort");

    private TransactionCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        List<String> rest = words.isEmpty() ? words : words.subList(1, words.size());
        return switch (verb) {
            case "ls" -> list(terminal, rest);
            case "describe" -> describe(terminal, rest);
            case "abort" -> abort(terminal, rest);
            default -> throw CommandNames.unknownVerb("txn", verb);
        };
    }

    private static int list(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau txn ls [--open] [--longer 5m] [-o json]")
                .flag("--open", "list only open transactions")
                .value("--longer", "5m", "list only transactions that began longer ago than this")
                .choice("-o,--output", "json", "print one line of JSON for each entry"), words);
        if (given == null) return Exit.OK;
        long longerMs = given.has("--longer") ? given.durationMs("--longer") : -1;
        List<String> states = given.has("--open") || longerMs >= 0 ? OPEN : List.of();
        var filter = new AdminTransactions.Filter(states, List.of(), longerMs, null);
        return Session.run(terminal, given, null, cluster -> {
            List<AdminTransactions.Listed> found = cluster.admin().transactions().list(filter);
            boolean isJson = given.get("-o", "").equals("json");
            var table = new Table("TRANSACTIONAL ID", "STATE", "PRODUCER", "COORDINATOR");
            for (AdminTransactions.Listed each : found) {
                var it = each.transaction();
                if (isJson) {
                    terminal.out().println(new JsonObject().with("id", it.transactionalId())
                            .with("state", it.transactionState()).with("producer", it.producerId())
                            .with("coordinator", each.coordinator()));
                }
                table.row(it.transactionalId(), it.transactionState(), it.producerId(), each.coordinator());
            }
            if (!isJson && !found.isEmpty()) table.print(terminal.out());
            if (!isJson && found.isEmpty() && terminal.outIsPerson()) terminal.out().println("no transactions");
            return Exit.OK;
        });
    }

    private static int describe(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau txn describe ID [-o json]")
                .choice("-o,--output", "json", "print the result as one line of JSON"), words);
        if (given == null) return Exit.OK;
        String id = given.onlyWord("a transactional id");
        return Session.run(terminal, given, null, cluster -> {
            AdminTransactions.Described found = cluster.admin().transactions().describe(id);
            if (given.get("-o", "").equals("json")) terminal.out().println(json(found));
            else print(terminal.out(), found);
            return Exit.OK;
        });
    }

    private static void print(PrintStream out, AdminTransactions.Described found) {
        DescribeTransactionsResponse.Transaction it = found.transaction();
        out.println(it.transactionalId() + ": " + it.transactionState());
        out.println("  producer " + it.producerId() + ", epoch " + it.producerEpoch()
                + "; coordinated by broker " + found.coordinator());
        if (OPEN.contains(it.transactionState())) {
            long sinceMs = Math.max(0, System.currentTimeMillis() - it.transactionStartTimeMs());
            out.println("  began " + sinceMs / 1_000 + " s ago, times out after " + it.transactionTimeoutMs() / 1_000
                    + " s");
        }
        if (it.topics().isEmpty()) return;
        out.println();
        var table = new Table("TOPIC", "PARTITIONS");
        for (var each : it.topics()) {
            table.row(each.topic(), String.join(",", each.partitions().stream().map(String::valueOf).toList()));
        }
        table.print(out);
    }

    private static String json(AdminTransactions.Described found) {
        DescribeTransactionsResponse.Transaction it = found.transaction();
        var partitions = new ArrayList<String>();
        for (var topic : it.topics()) {
            for (int each : topic.partitions()) partitions.add(topic.topic() + "-" + each);
        }
        return new JsonObject().with("id", it.transactionalId()).with("state", it.transactionState())
                .with("producer", it.producerId()).with("epoch", it.producerEpoch())
                .with("coordinator", found.coordinator()).with("timeoutMs", it.transactionTimeoutMs())
                .with("startMs", it.transactionStartTimeMs()).with("partitions", partitions).toString();
    }

    private static int abort(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau txn abort ID [--yes]")
                .flag("-y,--yes", "do not ask for confirmation"), words);
        if (given == null) return Exit.OK;
        String id = given.onlyWord("a transactional id");
        return Session.run(terminal, given, null, cluster -> {
            AdminTransactions states = cluster.admin().transactions();
            String state = states.describe(id).transaction().transactionState();
            String plan = "The open transaction of " + id + " (" + state
                    + ") will be aborted, and its producer fenced.";
            if (!Session.isConfirmed(terminal, given, plan)) return Exit.FAILED;
            states.fence(id);
            terminal.out().println("fenced " + id + "; it has no open transaction");
            return Exit.OK;
        });
    }
}
