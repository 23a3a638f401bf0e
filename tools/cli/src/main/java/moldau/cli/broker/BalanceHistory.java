package moldau.cli.broker;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import moldau.balance.CommandedMoves;
import moldau.balance.MoveHistory;
import moldau.balance.PastMove;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.PlannedMove;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;

/// `moldau balance history`: the moves that the balancer remembers, the oldest first.
final class BalanceHistory {
    private BalanceHistory() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau balance history [TOPIC] [-o json]")
                .choice("-o,--output", "json", "print each move as one line of JSON"), words);
        if (given == null) return Exit.OK;
        String topic = given.words().isEmpty() ? null : given.onlyWord("the name of a topic");
        return Session.run(terminal, given, null, cluster -> {
            List<PastMove> moves = read(new CommandedMoves(cluster.admin(), _ -> { }).layout()).stream()
                    .filter(each -> topic == null || each.move().partition().topic().equals(topic)).toList();
            if (given.has("--output")) moves.forEach(each -> terminal.out().println(json(each)));
            else if (!moves.isEmpty()) table(moves).print(terminal.out());
            else terminal.err().println("no moves are recorded; the balancer records them with moldau.balance=act");
            return Exit.OK;
        });
    }

    private static List<PastMove> read(ClusterLayout layout) {
        if (layout.brokerSettings().isEmpty()) {
            throw Failure.of(Exit.NOT_FOUND, "M-2010 NOT_RUNNING",
                    "no broker that responds runs Moldau, and Apache Kafka does not show the balancer's history");
        }
        return PastMove.parseAll(layout.clusterSettings().get(MoveHistory.SETTING));
    }

    private static Table table(List<PastMove> moves) {
        var table = new Table("ENDED", "PARTITION", "FROM", "TO", "BY", "OUTCOME", "REASON");
        for (PastMove each : moves) {
            PlannedMove move = each.move();
            table.row(Instant.ofEpochMilli(each.atMs()).truncatedTo(ChronoUnit.SECONDS), move.partition(),
                    Moving.text(move.from()), Moving.text(move.to()), each.who(), each.outcome().word(),
                    Moving.reason(move));
        }
        return table;
    }

    private static JsonObject json(PastMove past) {
        PlannedMove move = past.move();
        JsonObject json = new JsonObject().with("endedMs", past.atMs()).with("topic", move.partition().topic())
                .with("partition", move.partition().partition()).with("from", move.from()).with("to", move.to())
                .with("by", past.who()).with("outcome", past.outcome().word()).with("reason", move.reason().label());
        if (move.inside() != null) {
            json.with("broker", move.inside().broker()).with("directory", move.inside().directory());
        }
        return json;
    }
}
