package moldau.cli.user;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import moldau.base.Endpoint;
import moldau.base.settings.Secret;
import moldau.cli.acl.Rules;
import moldau.cli.local.ClientFiles;
import moldau.cli.local.NewUser;
import moldau.cli.local.SecretFile;
import moldau.cli.options.Arguments;
import moldau.cli.options.CommandNames;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.wire.ScramMechanism;

/// `moldau user add|ls|rm`: manages the SCRAM credentials of users.
public final class UserCommand {
    /// The SCRAM iteration count. It is twice Kafka's minimum, which makes a stolen credential harder to crack.
    public static final int ITERATIONS = 8_192;

    private UserCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        List<String> rest = words.isEmpty() ? words : words.subList(1, words.size());
        return switch (verb) {
            case "add" -> add(terminal, rest);
            case "ls" -> list(terminal, rest);
            case "rm" -> remove(terminal, rest);
            default -> throw CommandNames.unknownVerb("user", verb);
        };
    }

    private static int add(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau user add NAME [--out bob.properties]")
                .value("--password-file", "file",
                        "read the password from the first line of this file (default: a random password)")
                .value("--out", "file",
                        "write a properties file for the user's Java clients, and files for librdkafka and KafkaJS"
                                + " beside it"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a user");
        String password = given.has("--password-file")
                ? SecretFile.firstLine(given.get("--password-file", ""), "a password")
                : NewUser.randomPassword();
        return Session.run(terminal, given, null, cluster -> {
            cluster.admin().users().set(name, ScramMechanism.SHA_512, ITERATIONS, new Secret(password));
            if (given.has("--out")) {
                var files = new ClientFiles(Path.of(given.get("--out", "")), cluster.settings())
                        .withBrokers(cluster.admin().nodes().metadata().brokers().stream()
                                .map(each -> new Endpoint(each.host(), each.port()).toString()).toList());
                files.write(name, password);
                terminal.out().println("user " + name + " can authenticate with " + given.get("--out", ""));
                terminal.out().println("librdkafka takes " + files.forLibrdkafka() + ", and KafkaJS takes "
                        + files.forKafkaJs());
            } else if (given.has("--password-file")) {
                terminal.out().println("user " + name + " can authenticate with the password from the file");
            } else {
                terminal.out().println("user " + name + ", password " + password + " (not shown again)");
            }
            if (Rules.areObeyed(cluster.admin())) {
                terminal.out().println("give " + name + " permissions with ACLs, for example: moldau acl grant " + name
                        + " read write topic orders");
            }
            return Exit.OK;
        });
    }

    private static int list(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau user ls"), words);
        if (given == null) return Exit.OK;
        return Session.run(terminal, given, null, cluster -> {
            var table = new Table("USER", "LOGS IN BY");
            Map<String, Map<ScramMechanism, Integer>> users = cluster.admin().users().describe(List.of());
            users.forEach((user, mechanisms) -> table.row(user, names(mechanisms)));
            table.print(terminal.out());
            return Exit.OK;
        });
    }

    private static String names(Map<ScramMechanism, Integer> mechanisms) {
        var names = new StringJoiner(", ");
        for (ScramMechanism each : mechanisms.keySet()) names.add(each.saslName());
        return names.toString();
    }

    private static int remove(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau user rm NAME [--yes]")
                .flag("-y,--yes", "do not ask for confirmation"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a user");
        return Session.run(terminal, given, null, cluster -> remove(terminal, given, cluster, name));
    }

    private static int remove(Terminal terminal, Arguments given, ClusterClients cluster, String name) {
        Map<ScramMechanism, Integer> known = cluster.admin().users().describe(List.of(name)).get(name);
        if (known == null) {
            throw Failure.of(Exit.NOT_FOUND, "M-2026 NO_SUCH_USER", "user '" + name + "' has no SCRAM credentials")
                    .hint("list the users", "moldau user ls");
        }
        if (!Session.isConfirmed(terminal, given,
                "User " + name + " will no longer be able to authenticate with a password. Open connections, console"
                        + " logins and delegation tokens go on working, so revoke the user's ACLs too.")) {
            return Exit.FAILED;
        }
        for (ScramMechanism each : known.keySet()) cluster.admin().users().remove(name, each);
        terminal.out().println("deleted user " + name);
        return Exit.OK;
    }
}
