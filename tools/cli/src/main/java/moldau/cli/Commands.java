package moldau.cli;

import java.util.ArrayList;
import java.util.List;
import moldau.base.failure.Exit;
import moldau.cli.acl.AclCommand;
import moldau.cli.analytics.AnalyticsCommand;
import moldau.cli.apply.ApplyCommand;
import moldau.cli.backup.BackupCommand;
import moldau.cli.backup.RekeyCommand;
import moldau.cli.backup.RestoreCommand;
import moldau.cli.broker.Balance;
import moldau.cli.broker.BrokerCommand;
import moldau.cli.cluster.ClusterCommand;
import moldau.cli.cluster.DemoCommand;
import moldau.cli.connect.ConnectCommand;
import moldau.cli.connect.ConnectScripts;
import moldau.cli.console.ConsoleCommand;
import moldau.cli.doctor.DoctorCommand;
import moldau.cli.group.Group;
import moldau.cli.group.GroupList;
import moldau.cli.kafka.Scripts;
import moldau.cli.migrate.MigrateCommand;
import moldau.cli.mirror.MirrorCommand;
import moldau.cli.options.Arguments;
import moldau.cli.options.CommandNames;
import moldau.cli.options.Grammar;
import moldau.cli.pod.PodPreparation;
import moldau.cli.pod.ReleasePreparation;
import moldau.cli.quorum.QuorumCommand;
import moldau.cli.quota.QuotaCommand;
import moldau.cli.race.RaceCommand;
import moldau.cli.schema.SchemaCommand;
import moldau.cli.server.AuditCommand;
import moldau.cli.server.HistoryCommand;
import moldau.cli.server.ServerInvite;
import moldau.cli.server.ServerRenew;
import moldau.cli.server.ServerRestore;
import moldau.cli.server.ServerStart;
import moldau.cli.server.ServerStatus;
import moldau.cli.server.ServerStop;
import moldau.cli.server.Training;
import moldau.cli.session.Session;
import moldau.cli.sql.SqlCommand;
import moldau.cli.stream.StreamCommand;
import moldau.cli.table.TableCommand;
import moldau.cli.terminal.Output;
import moldau.cli.terminal.Terminal;
import moldau.cli.topic.ClientsCommand;
import moldau.cli.topic.Consume;
import moldau.cli.topic.Produce;
import moldau.cli.topic.ReplayCommand;
import moldau.cli.topic.Top;
import moldau.cli.topic.Topic;
import moldau.cli.topic.Topics;
import moldau.cli.transaction.TransactionCommand;
import moldau.cli.user.LoginCommand;
import moldau.cli.user.UserCommand;
import moldau.server.Version;

/// Finds the class that runs the command of the first words. `commands.txt` declares the commands: see [CommandNames].
final class Commands {
    private static final List<String> HELP = List.of("-h", "--help");

    private Commands() {}

    static int run(Terminal terminal, List<String> words) {
        if (words.isEmpty()) return start(terminal, words);
        String first = words.getFirst();
        List<String> rest = words.subList(1, words.size());
        if (!rest.isEmpty() && HELP.contains(rest.getFirst()) && CommandNames.needsVerb(first)) {
            Help.printVerbs(terminal.out(), first);
            return Exit.OK;
        }
        return switch (first) {
            case "server" -> server(terminal, rest);
            case "topics" -> Topics.run(terminal, rest);
            case "topic" -> Topic.run(terminal, rest);
            case "produce" -> Produce.run(terminal, rest);
            case "consume" -> Consume.run(terminal, rest);
            case "replay" -> ReplayCommand.run(terminal, rest);
            case "sql" -> SqlCommand.run(terminal, rest);
            case "table" -> TableCommand.run(terminal, rest);
            case "connect" -> ConnectCommand.run(terminal, rest);
            case "schema" -> SchemaCommand.run(terminal, rest);
            case "groups" -> GroupList.run(terminal, rest);
            case "group" -> Group.run(terminal, rest);
            case "stream" -> StreamCommand.run(terminal, rest);
            case "txn" -> TransactionCommand.run(terminal, rest);
            case "broker" -> BrokerCommand.run(terminal, rest);
            case "balance" -> Balance.run(terminal, rest);
            case "user" -> UserCommand.run(terminal, rest);
            case "login" -> LoginCommand.logIn(terminal, rest);
            case "logout" -> LoginCommand.logOut(terminal, rest);
            case "backup" -> BackupCommand.run(terminal, rest);
            case "restore" -> RestoreCommand.run(terminal, rest);
            case "rekey" -> RekeyCommand.run(terminal, rest);
            case "console" -> ConsoleCommand.run(terminal, rest);
            case "top" -> Top.run(terminal, rest);
            case "clients" -> ClientsCommand.run(terminal, rest);
            case "history" -> HistoryCommand.run(terminal, rest);
            case "audit" -> AuditCommand.run(terminal, rest);
            case "doctor" -> DoctorCommand.run(terminal, rest);
            case "acl" -> AclCommand.run(terminal, rest);
            case "quota" -> QuotaCommand.run(terminal, rest);
            case "apply" -> ApplyCommand.run(terminal, rest);
            case "quorum" -> QuorumCommand.run(terminal, rest);
            case "cluster" -> ClusterCommand.run(terminal, rest);
            case "analytics" -> AnalyticsCommand.run(terminal, rest);
            case "demo" -> DemoCommand.run(terminal, rest);
            case "race" -> RaceCommand.run(terminal, rest);
            case "mirror" -> MirrorCommand.run(terminal, rest);
            case "migrate" -> MigrateCommand.run(terminal, rest);
            case "completion" -> Completion.script(terminal, rest);
            case "complete" -> Completion.complete(terminal, rest);
            case "help", "-h", "--help" -> help(terminal, rest);
            case "version", "-V", "--version" -> version(terminal, rest);
            case "prepare-pod" -> PodPreparation.run(terminal, rest);
            case "prepare-release" -> ReleasePreparation.run(terminal, rest);
            case "train" -> Training.serve(Main::run, rest);
            case "tour" -> Training.tour(Main::run, String.join(" ", rest));
            default -> {
                if (first.startsWith("kafka-")) yield Scripts.run(terminal, first, rest);
                if (first.startsWith("connect-")) yield ConnectScripts.run(terminal, first, rest);
                if (first.startsWith("-") || first.endsWith(".properties")) yield start(terminal, words);
                throw CommandNames.unknownCommand(first);
            }
        };
    }

    private static int start(Terminal terminal, List<String> words) {
        Output.ofNode();
        return ServerStart.run(terminal, words);
    }

    private static int server(Terminal terminal, List<String> words) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        List<String> rest = words.isEmpty() ? words : words.subList(1, words.size());
        return switch (verb) {
            case "start" -> start(terminal, rest);
            case "stop" -> ServerStop.run(terminal, rest);
            case "status" -> ServerStatus.run(terminal, rest);
            case "invite" -> ServerInvite.run(terminal, rest);
            case "restore" -> ServerRestore.run(terminal, rest);
            case "renew" -> ServerRenew.run(terminal, rest);
            default -> throw CommandNames.unknownVerb("server", verb);
        };
    }

    private static int version(Terminal terminal, List<String> words) {
        Grammar grammar = new Grammar("moldau version").withHelp();
        if (Session.read(terminal, grammar, words) != null) terminal.out().println(Version.text());
        return Exit.OK;
    }

    private static int help(Terminal terminal, List<String> words) {
        Grammar grammar = new Grammar("moldau help [COMMAND] [VERB]").withHelp();
        Arguments given = Session.read(terminal, grammar, words);
        if (given == null) return Exit.OK;
        if (given.words().isEmpty()) {
            Help.printAll(terminal.out());
            return Exit.OK;
        }
        String command = given.words().getFirst();
        if (command.equals("run")) {
            // The launcher runs programs itself, and comes here only for the help.
            terminal.out().print(new Grammar("moldau run FILE.java [ARGS...]").withHelp().help());
            return Exit.OK;
        }
        if (!CommandNames.all().contains(command)) throw CommandNames.unknownCommand(command);
        var asked = new ArrayList<>(given.words());
        asked.add("--help");
        return run(terminal, asked);
    }
}
