package moldau.cli.broker;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.TopicPartition;
import moldau.console.operate.Plan;
import moldau.wire.message.MetadataResponse;

/// `moldau broker ls|drain`.
public final class BrokerCommand {
    private BrokerCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        List<String> rest = words.isEmpty() ? words : words.subList(1, words.size());
        return switch (verb) {
            case "ls" -> list(terminal, rest);
            case "drain" -> drain(terminal, rest);
            default -> throw Failure.unknownVerb("moldau broker", verb, List.of("ls", "drain"));
        };
    }

    private static int list(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau broker ls"), words);
        if (given == null) return Exit.OK;
        return Session.run(terminal, given, null, cluster -> {
            Plan plan = new Moving(terminal, cluster).plan();
            MetadataResponse heard = cluster.admin().links().metadata(List.of(), false);
            int controller = cluster.activeController();
            var table = new Table("BROKER", "ADDRESS", "RACK", "REPLICAS", "PREFERRED LEADS", "CONTROLLER");
            for (Plan.Load each : plan.loads()) {
                MetadataResponse.Broker at = at(heard, each.broker());
                table.row(each.broker(), at.host() + ":" + at.port(), at.rack() == null ? "-" : at.rack(),
                        each.replicas(), each.leads(), controller == each.broker() ? "yes" : "");
            }
            table.print(terminal.out());
            return Exit.OK;
        });
    }

    private static MetadataResponse.Broker at(MetadataResponse heard, int broker) {
        for (MetadataResponse.Broker each : heard.brokers()) if (each.nodeId() == broker) return each;
        throw unknown(broker);
    }

    private static int drain(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau broker drain BROKER [--dry-run | --yes]")
                .flag("--dry-run", "show the plan and change nothing")
                .flag("-y,--yes", "do not ask for confirmation"), words);
        if (given == null) return Exit.OK;
        String word = given.onlyWord("the id of a broker");
        if (!word.matches("\\d{1,9}")) throw given.grammar().misused("'" + word + "' is not a broker id");
        return Session.run(terminal, given, null, cluster -> drain(terminal, given, cluster, Integer.parseInt(word)));
    }

    private static int drain(Terminal terminal, Arguments given, ClusterClients cluster, int broker) {
        var moving = new Moving(terminal, cluster);
        Plan plan = moving.plan();
        boolean isThere = plan.loads().stream().anyMatch(each -> each.broker() == broker);
        if (!isThere && plan.heldBy(broker).isEmpty() && !isRegistered(cluster, broker)) throw unknown(broker);
        PrintStream out = terminal.out();
        if (!isThere) out.println("broker " + broker
                + " is not running: its partitions are copied from other replicas");
        plan.drain(broker).without(moving.leaderless());
        moving.show(plan);
        var stuck = new ArrayList<>(plan.heldBy(broker));
        int stays = stuck.size();
        stuck.retainAll(moving.leaderless());
        if (stays > stuck.size()) {
            out.println(stays - stuck.size() + " replicas stay on broker " + broker
                    + " because no other broker can take them; it will not lead them");
            if (!isThere) out.println("  to restore these replicas, add a broker and run this command again");
        }
        if (!given.has("--dry-run") && !plan.changes().isEmpty()) {
            if (!Session.isConfirmed(terminal, given, "This will drain broker " + broker)) return Exit.FAILED;
            moving.run(plan);
        }
        if (!stuck.isEmpty()) throw leaderless(broker, stuck);
        if (!isThere && stays == 0 && !given.has("--dry-run")) {
            out.println("to remove the broker permanently: bin/kafka-cluster.sh unregister --id " + broker
                    + " --bootstrap-server " + cluster.address() + "; if it is a voter, also: moldau quorum leave "
                    + broker);
        }
        return Exit.OK;
    }

    private static boolean isRegistered(ClusterClients cluster, int broker) {
        return cluster.admin().describeCluster(true).brokers().stream().anyMatch(each -> each.brokerId() == broker);
    }

    private static Failure unknown(int broker) {
        return Failure.of(Exit.NOT_FOUND, "M-2019 NO_SUCH_NODE", "broker " + broker + " is not in the cluster")
                .hint("list them", "moldau broker ls");
    }

    private static Failure leaderless(int broker, List<TopicPartition> partitions) {
        return Failure.of(Exit.FAILED, "M-2033 NO_COPY", partitions.size() + " partitions of broker " + broker
                + " have no leader to copy from, such as " + partitions.getFirst())
                .hint("to keep their records", "start a broker that was in sync, and run this command again")
                .hint("to accept data loss", "bin/kafka-leader-election.sh --election-type unclean")
                .hint("to delete them", "moldau topic delete " + partitions.getFirst().topic());
    }
}
