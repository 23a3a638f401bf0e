package moldau.cli.mirror;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.options.CommandNames;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.status.MirrorStatus;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;

/// `moldau mirror`: dispatches the subcommands, and implements `pause` and `delete`.
public final class MirrorCommand {
    static final String FAILED = "M-2090 MIRROR_FAILED";
    static final String DRY_RUN = "--dry-run";


    private MirrorCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        List<String> rest = words.isEmpty() ? words : words.subList(1, words.size());
        return switch (verb) {
            case "create" -> MirrorSetup.create(terminal, rest);
            case "alter" -> MirrorSetup.alter(terminal, rest);
            case "status" -> MirrorListing.run(terminal, rest);
            case "pause" -> pause(terminal, rest);
            case "resume" -> MirrorResume.run(terminal, rest);
            case "verify" -> MirrorVerify.run(terminal, rest);
            case "promote" -> MirrorPromote.run(terminal, rest);
            case "failover" -> MirrorFailover.run(terminal, rest);
            case "delete" -> delete(terminal, rest);
            default -> throw CommandNames.unknownVerb("mirror", verb);
        };
    }

    /// @throws Failure if there is no such mirror
    static MirrorStatus status(ClusterAdmin admin, String name) {
        return MirrorStatus.all(admin).stream().filter(each -> each.definition().name().equals(name)).findFirst()
                .orElseThrow(() -> Failure.of(Exit.NOT_FOUND, "M-2091 NO_SUCH_MIRROR",
                        "mirror '" + Printable.escape(name) + "' does not exist")
                        .hint("list the mirrors", "moldau mirror status"));
    }

    /// Like [#status], but also fails if the mirror has ended.
    static MirrorStatus active(ClusterAdmin admin, String name) {
        MirrorStatus status = status(admin, name);
        if (!status.definition().phase().isOver()) return status;
        throw Failure.of(Exit.FAILED, FAILED, "mirror '" + name + "' is " + status.definition().phase()
                + ", and copies no more");
    }

    static void say(Terminal terminal, String line) {
        terminal.out().println(printable(line));
        terminal.out().flush();
    }

    /// Escapes word by word, because [Printable] would cut a list of topics or settings short.
    static String printable(String line) {
        return Stream.of(line.split(" ", -1)).map(Printable::escape).collect(Collectors.joining(" "));
    }

    /// @param changes each begins with a verb
    static void printDryRun(Terminal terminal, List<String> changes) {
        say(terminal, "This is a dry run, which changes nothing.");
        for (String each : changes) say(terminal, "would " + each);
    }

    private static int pause(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau mirror pause NAME"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a mirror");
        return Session.run(terminal, given, null, cluster -> {
            MirrorDefinition mirror = active(cluster.admin(), name).definition();
            if (mirror.phase() != MirrorPhase.PAUSED) MirrorStatus.move(cluster.admin(), mirror, MirrorPhase.PAUSED);
            MirrorSwitch.awaitPause(cluster.admin(), name);
            terminal.out().println("mirror " + name + " is paused");
            return Exit.OK;
        });
    }

    private static int delete(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau mirror delete NAME [--with-topics]")
                .flag("--with-topics", "also delete the topics that are still mirrored, in this cluster only")
                .flag(DRY_RUN, "only list what would be deleted")
                .flag("-y,--yes", "do not ask for confirmation"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a mirror");
        return Session.run(terminal, given, null, cluster -> {
            ClusterAdmin admin = cluster.admin();
            MirrorStatus status = status(admin, name);
            if (!status.topics().isEmpty() && !given.has("--with-topics")) {
                throw Failure.of(Exit.FAILED, FAILED, "mirror '" + name + "' still has read-only topics")
                        .hint("to keep them", "moldau mirror promote " + name)
                        .hint("to delete them", "moldau mirror delete " + name + " --with-topics");
            }
            if (given.has(DRY_RUN)) {
                printDryRun(terminal, Stream.concat(
                        status.topics().stream().map(each -> "delete topic " + each + " and its group offsets"),
                        Stream.of("delete mirror " + name + " and its credentials")).toList());
                return Exit.OK;
            }
            if (!status.topics().isEmpty()) {
                String plan = "This deletes the mirror and its copies of " + String.join(", ", status.topics()) + ".";
                if (status.definition().isFailback()) plan += " They may hold records that the source never had.";
                if (!Session.isConfirmed(terminal, given, plan)) return Exit.FAILED;
                deleteTopics(terminal, admin, status.definition());
            }
            admin.configs().alter(AdminConfigs.BROKER, "", MirrorStatus.settings(admin).keySet().stream()
                    .filter(key -> key.startsWith(MirrorDefinition.key(name, ""))
                            || key.equals(MirrorDefinition.key(name, MirrorDefinition.SOURCE_CLUSTER_ID)))
                    .map(key -> new ConfigOp(key, ConfigOp.DELETE, null)).toList());
            terminal.out().println("deleted mirror " + name);
            return Exit.OK;
        });
    }

    /// Pauses the mirror and deletes its topics. A running mirror would create them again.
    private static void deleteTopics(Terminal terminal, ClusterAdmin admin, MirrorDefinition mirror) {
        if (mirror.phase().copies()) MirrorStatus.move(admin, mirror, MirrorPhase.PAUSED);
        var deleted = admin.topics().delete(MirrorSwitch.awaitPause(admin, mirror.name()).topics())
                .retriedWhileThrottled().await();
        for (String each : deleted.successes().keySet()) say(terminal, "deleted topic " + each);
        deleted.all();
    }
}
