package moldau.cli.quorum;

import java.util.List;
import java.util.Optional;
import moldau.broker.config.QuorumSettings;
import moldau.cli.local.NewVoter;
import moldau.cli.local.SettingsFile;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.Admin;
import moldau.client.Quorum;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.DescribeQuorumResponse;

/// `moldau quorum status|join|leave`.
public final class QuorumCommand {
    private static final String AUTO_JOIN = QuorumSettings.CONTROLLER_QUORUM_AUTO_JOIN_ENABLE.key();
    /// A controller looks at its place among the voters every `controller.quorum.request.timeout.ms`, two seconds.
    private static final long COMEBACK_MS_MAX = 3_000;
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
            default -> throw Failure.unknownVerb("moldau quorum", verb, List.of("status", "join", "leave"));
        };
    }

    private static int status(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau quorum status"), words);
        if (given == null) return Exit.OK;
        return Session.run(terminal, given, null, cluster -> {
            cluster.prefer("default.api.timeout.ms", STATUS_TIMEOUT_MS);
            Quorum.Status quorum = describe(cluster);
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
    private static Quorum.Status describe(ClusterClients cluster) {
        cluster.admin().describeCluster();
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

    private static void row(Table table, Quorum.Status quorum, DescribeQuorumResponse.ReplicaState each, String role) {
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
        Quorum.Status now = describe(cluster);
        var voters = now.partition().currentVoters();
        DescribeQuorumResponse.ReplicaState leaving = null;
        for (var each : voters) if (each.replicaId() == node) leaving = each;
        if (leaving == null) {
            throw Failure.of(Exit.NOT_FOUND, "M-2019 NO_SUCH_NODE", "node " + node + " is not a voter")
                    .hint("list them", "moldau quorum status");
        }
        VoterRoll roll = VoterRoll.of(now);
        VoterRoll then = roll.without(node);
        if (then.spare() < 0) {
            throw Failure.of(Exit.FAILED, "M-2035 NO_MAJORITY", "without controller " + node + " the quorum would have"
                    + " no majority: " + (then.voters() == 0 ? "it is the only voter" : then.silence()))
                    .hint("list the voters", "moldau quorum status");
        }
        boolean isAlive = !roll.silent().contains(node);
        Optional<Boolean> autoJoin = isAlive ? autoJoin(cluster, node) : Optional.empty();
        if (autoJoin.orElse(false)) throw joinsByItself(node, "would rejoin immediately");
        String plan = "Controller " + node + " will stop being a voter. Of the remaining " + then.voters() + ", "
                + then.outlook();
        if (given.has("--dry-run")) {
            terminal.out().println(plan);
            return Exit.OK;
        }
        if (!Session.isConfirmed(terminal, given, plan)) return Exit.FAILED;
        cluster.admin().quorum().remove(node, leaving.replicaDirectoryId());
        boolean mayComeBack = isAlive && autoJoin.isEmpty();
        if (mayComeBack && comesBack(cluster, node)) throw joinsByItself(node, "rejoined immediately");
        terminal.out().println("controller " + node + " has left the quorum");
        return Exit.OK;
    }

    /// Whether a node asks to be a voter whenever it is none; empty if it cannot be asked, as one that is no broker.
    private static Optional<Boolean> autoJoin(ClusterClients cluster, int node) {
        try {
            return cluster.admin().configs(Admin.BROKER, Integer.toString(node), List.of(AUTO_JOIN)).stream()
                    .findFirst().map(each -> Boolean.parseBoolean(each.value()));
        } catch (Refused | Unreachable e) {
            return Optional.empty();
        }
    }

    private static boolean comesBack(ClusterClients cluster, int node) {
        Links links = cluster.admin().links();
        long deadlineMs = links.nowMs() + COMEBACK_MS_MAX;
        while (links.nowMs() < deadlineMs && links.pause()) {
            try {
                var voters = cluster.admin().quorum().describe().partition().currentVoters();
                if (voters.stream().anyMatch(each -> each.replicaId() == node)) return true;
            } catch (Refused electing) {
                // Where the leader has left, the others are choosing the next.
                continue;
            }
        }
        return false;
    }

    private static Failure joinsByItself(int node, String what) {
        return Failure.of(Exit.FAILED, "M-2034 JOINS_BY_ITSELF",
                "controller " + node + " " + what + ", because it has " + AUTO_JOIN + "=true")
                .hint("first", "stop it, and remove that setting from its configuration file")
                .hint("then", "moldau quorum leave " + node);
    }
}
