package moldau.cli.user;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import moldau.apply.AclRules;
import moldau.base.Endpoint;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.settings.Secret;
import moldau.cli.local.ClientFiles;
import moldau.cli.local.NewUser;
import moldau.cli.local.SecretFile;
import moldau.cli.local.ShownSecret;
import moldau.cli.options.Arguments;
import moldau.cli.options.CommandNames;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.engine.admin.AclRow;
import moldau.client.engine.admin.UserAccount;
import moldau.wire.ScramMechanism;

/// `moldau user add|ls|rm`: manages the SCRAM credentials of users.
public final class UserCommand {
    private static final String KEEP_ACLS = "--keep-acls";
    private static final String DELETE_ACLS = "--delete-acls";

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
                                + " beside it")
                .flag(KEEP_ACLS, "give a new user the ACLs that a removed user of this name has left")
                .flag(DELETE_ACLS, "delete the allow ACLs for this name before a new user gets it"), words);
        if (given == null) return Exit.OK;
        given.exclude(KEEP_ACLS, DELETE_ACLS);
        String name = given.onlyWord("the name of a user");
        String password = given.has("--password-file")
                ? SecretFile.firstLine(given.get("--password-file", ""), "a password")
                : NewUser.randomPassword();
        return Session.run(terminal, given, null, cluster -> {
            // This comes first, so that no password is set that nobody can learn.
            String shown = given.has("--out") || given.has("--password-file") ? ""
                    : ShownSecret.once(terminal, password);
            var user = new UserAccount(cluster.admin(), name);
            if (!user.exists() && given.has(KEEP_ACLS)) user.adoptAcls(user.allowAcls());
            if (!user.exists() && given.has(DELETE_ACLS)) user.deleteAcls(user.allowAcls());
            // These are asked first, because the password may be the one that this command has logged in with.
            boolean needsAcls = AclRules.areObeyed(cluster.admin());
            List<String> brokers = !given.has("--out") ? List.of() : cluster.admin().nodes().metadata().brokers()
                    .stream().map(each -> new Endpoint(each.host(), each.port()).toString()).toList();
            user.setPassword(new Secret(password), true);
            if (given.has("--out")) {
                var files = new ClientFiles(Path.of(given.get("--out", "")), cluster.settings()).withBrokers(brokers);
                files.write(name, password);
                terminal.out().println("user " + name + " can authenticate with " + given.get("--out", ""));
                terminal.out().println("librdkafka takes " + files.forLibrdkafka() + ", and KafkaJS takes "
                        + files.forKafkaJs());
            } else if (given.has("--password-file")) {
                terminal.out().println("user " + name + " can authenticate with the password from the file");
            } else {
                terminal.out().println("user " + name + ", password " + shown);
            }
            if (needsAcls) {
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
                .flag(KEEP_ACLS, "keep the user's ACLs, for a client of that name with a certificate or a token")
                .flag("-y,--yes", "do not ask for confirmation"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a user");
        return Session.run(terminal, given, null, cluster -> remove(terminal, given, cluster, name));
    }

    private static int remove(Terminal terminal, Arguments given, ClusterClients cluster, String name) {
        var user = new UserAccount(cluster.admin(), name);
        if (!user.exists()) {
            throw Failure.of(Exit.NOT_FOUND, "M-2026 NO_SUCH_USER", "user '" + name + "' has no SCRAM credentials")
                    .hint("list the users", "moldau user ls");
        }
        List<AclRow> acls = user.allowAcls();
        boolean deletesAcls = !acls.isEmpty() && !given.has(KEEP_ACLS) && user.areAclsSafeToDelete();
        String counted = acls.size() + (acls.size() == 1 ? " allow ACL" : " allow ACLs");
        if (!Session.isConfirmed(terminal, given, "User " + name + " will lose the password, and with it all"
                + " connections, console logins and delegation tokens."
                + (deletesAcls ? " The user's " + counted + " will be deleted." : ""))) {
            return Exit.FAILED;
        }
        user.removeCredentials();
        terminal.out().println("deleted user " + name);
        if (deletesAcls) {
            user.deleteAcls(acls);
            terminal.out().println("deleted " + counted);
        } else if (!acls.isEmpty()) {
            terminal.out().println("kept " + counted + (given.has(KEEP_ACLS) ? ""
                    : ", because a resource without ACLs may be open to everybody here"));
        }
        return Exit.OK;
    }
}
