package moldau.cli.quorum;

import java.util.List;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.local.NewVoter;
import moldau.cli.local.SettingsFile;
import moldau.cli.options.Arguments;
import moldau.cli.options.CommandNames;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminQuorum;
import moldau.wire.Errors;
import moldau.wire.message.DescribeQuorumResponse;

/// `moldau quorum status|join|leave`.
public final class QuorumCommand {
    /// An election takes a few seconds. A longer wait would only delay the news that there is no majority.
    private static final String STATUS_TIMEOUT_MS = "10000";

    private QuorumCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        List<String> rest = words.isEmpty() ? words : words.subList(1, words.size());
        return switch (verb) {
            case "status" -> status(terminal, rest);
            case "join" -> join(terminal, rest);
            case "leave" -> leave(terminal, rest);
            default -> throw CommandNames.unknownVerb("quorum", verb);
        };
    }

    private static int status(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau quorum status"), words);
        if (given == null) return Exit.OK;
        return Session.run(terminal, given, null, cluster -> {
            cluster.prefer("default.api.timeout.ms", STATUS_TIMEOUT_MS);
            AdminQuorum.Status quorum = describe(cluster);
            var partition = quorum.partition();
            int voters = partition.currentVoters().size();
            terminal.out().println(voters + (voters == 1 ? " voter" : " voters") + ", leader " + partition.leaderId()
                    + " in epoch " + partition.leaderEpoch() + ", committed up to " + partition.highWatermark()
                    + "; " + VoterRoll.of(quorum).outlook());
            terminal.out().println();
            var table = new Table("NODE", "ROLE", "END", "LAG", "CAUGHT UP", "DIRECTORY");
            for (var each : partition.currentVoters()) {
                row(table, quorum, each, each.replicaId() == partition.leaderId() ? "leader" : "voter");
            }
            for (var each : partition.observers()) row(table, quorum, each, "observer");
            table.print(terminal.out());
            return Exit.OK;
        });
    }

    /// A broker describes the cluster by itself, but forwards the request for the quorum to the active controller.
    static AdminQuorum.Status describe(ClusterClients cluster) {
        cluster.admin().nodes().describe();
        try {
            return cluster.admin().quorum().describe();
        } catch (Refused refused) {
            if (!Errors.retriable(refused.code())) throw refused;
            throw noController(cluster);
        } catch (Unreachable unreachable) {
            throw noController(cluster);
        }
    }

    private static Failure noController(ClusterClients cluster) {
        return Failure.of(Exit.NOT_REACHABLE, "M-2035 NO_MAJORITY", "the broker at " + cluster.address()
                + " responds, but reaches no active controller: a majority of the controllers must be running")
                .hint("find the cause", "moldau doctor -b " + cluster.address());
    }

    private static void row(Table table, AdminQuorum.Status quorum, DescribeQuorumResponse.ReplicaState each,
            String role) {
        long end = quorum.leader() == null ? quorum.partition().highWatermark() : quorum.leader().logEndOffset();
        long agoMs = Math.max(0, System.currentTimeMillis() - each.lastCaughtUpTimestamp());
        boolean isKnown = each.logEndOffset() >= 0;
        table.row(each.replicaId(), role, isKnown ? each.logEndOffset() : "-",
                isKnown ? end - each.logEndOffset() : "-",
                each.lastCaughtUpTimestamp() < 0 ? "-" : agoMs + " ms ago",
                each.replicaDirectoryId().isZero() ? "-" : each.replicaDirectoryId());
    }

    private static int join(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau quorum join -c server.properties [--dry-run]")
                .value("-c,--config", "server.properties",
                        "the configuration file of the new controller, which must be running")
                .flag("--dry-run", "show what would be done, and change nothing")
                .flag("-y,--yes", "do not ask for confirmation"), words);
        if (given == null) return Exit.OK;
        if (!given.has("--config")) throw given.grammar().misused("needs -c");
        var voter = NewVoter.of(SettingsFile.read(given.get("--config", "")));
        return Session.run(terminal, given, null, cluster -> {
            var admission = new VoterAdmission(cluster.admin().quorum(), voter);
            if (admission.isDone()) {
                terminal.out().println("controller " + voter.node() + " is already a voter");
                return Exit.OK;
            }
            String plan = admission.plan();
            if (given.has("--dry-run")) {
                terminal.out().println(plan);
                return Exit.OK;
            }
            if (!Session.isConfirmed(terminal, given, plan)) return Exit.FAILED;
            admission.carryOut();
            terminal.out().println("controller " + voter.node() + " is now a voter");
            return Exit.OK;
        });
    }

    private static int leave(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau quorum leave NODE [--dry-run | --yes]")
                .flag("--dry-run", "show what would be done, and change nothing")
                .flag("-y,--yes", "do not ask for confirmation"), words);
        if (given == null) return Exit.OK;
        String word = given.onlyWord("the id of a voter");
        if (!word.matches("\\d{1,9}")) throw given.grammar().misused("'" + word + "' is not the id of a voter");
        return Session.run(terminal, given, null, cluster -> leave(terminal, given, cluster, Integer.parseInt(word)));
    }

    private static int leave(Terminal terminal, Arguments given, ClusterClients cluster, int node) {
        VoterDeparture departure = VoterDeparture.of(cluster, node).orElseThrow(() ->
                Failure.of(Exit.NOT_FOUND, "M-2019 NO_SUCH_NODE", "node " + node + " is not a voter")
                        .hint("list them", "moldau quorum status"));
        String plan = departure.plan();
        if (given.has("--dry-run")) {
            terminal.out().println(plan);
            return Exit.OK;
        }
        if (!Session.isConfirmed(terminal, given, plan)) return Exit.FAILED;
        departure.carryOut();
        terminal.out().println("controller " + node + " has left the quorum");
        return Exit.OK;
    }
}
