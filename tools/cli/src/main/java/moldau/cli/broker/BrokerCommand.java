package moldau.cli.broker;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.options.CommandNames;
import moldau.cli.session.Session;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.wire.message.MetadataResponse;

/// `moldau broker ls|drain|remove`.
public final class BrokerCommand {
    private BrokerCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        List<String> rest = words.isEmpty() ? words : words.subList(1, words.size());
        return switch (verb) {
            case "ls" -> list(terminal, rest);
            case "drain" -> Decommission.drain(terminal, rest);
            case "remove" -> Decommission.remove(terminal, rest);
            default -> throw CommandNames.unknownVerb("broker", verb);
        };
    }

    private static int list(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau broker ls"), words);
        if (given == null) return Exit.OK;
        return Session.run(terminal, given, null, cluster -> {
            MetadataResponse metadata = cluster.admin().topics().withBrokers(null);
            var replicas = new HashMap<Integer, Integer>();
            var leads = new HashMap<Integer, Integer>();
            metadata.topics().stream().flatMap(each -> each.partitions().stream()).forEach(partition -> {
                for (int each : partition.replicaNodes()) replicas.merge(each, 1, Integer::sum);
                partition.replicaNodes().stream().limit(1).forEach(each -> leads.merge(each, 1, Integer::sum));
            });
            int controller = cluster.activeController();
            var table = new Table("BROKER", "ADDRESS", "RACK", "REPLICAS", "PREFERRED LEADS", "CONTROLLER");
            metadata.brokers().stream().sorted(Comparator.comparingInt(MetadataResponse.Broker::nodeId)).forEach(each ->
                    table.row(each.nodeId(), each.host() + ":" + each.port(), each.rack() == null ? "-" : each.rack(),
                            replicas.getOrDefault(each.nodeId(), 0), leads.getOrDefault(each.nodeId(), 0),
                            controller == each.nodeId() ? "yes" : ""));
            table.print(terminal.out());
            return Exit.OK;
        });
    }
}
