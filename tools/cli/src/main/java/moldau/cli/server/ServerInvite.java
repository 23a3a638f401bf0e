package moldau.cli.server;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.local.NodeFile;
import moldau.cli.local.SecretFile;
import moldau.cli.local.ShownSecret;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.terminal.Terminal;

/// `moldau server invite`: issues short-lived, single-use tokens with which other nodes join this secure cluster. It
/// runs until all tokens are used or have expired.
public final class ServerInvite {
    private static final String USAGE = "moldau server invite [-n nodes] [--minutes 15] [--out file]";
    private static final int MINUTES = 15;
    private static final int MINUTES_MAX = 1_440;
    private static final int NODES_MAX = 100;

    private final Inviter inviter;

    private ServerInvite() {
        var folder = new SecureFolder();
        if (!folder.hasAuthority()) {
            throw Failure.of(Exit.NOT_FOUND, "M-2003 NO_SUCH_FILE",
                    folder.file("ca.key") + " is missing here: only the first node has it")
                    .hint("invite there", "or copy the file to this node");
        }
        NodeFile running = NodeFile.read(folder.settings().getOrDefault("log.dirs", ""));
        if (running == null || running.isStarting() || running.process() == null) {
            throw Failure.of(Exit.NOT_FOUND, "M-2010 NOT_RUNNING",
                    "the node in this directory is not running, so no other node could join")
                    .hint("start it", "moldau --secure");
        }
        this.inviter = new Inviter(folder);
    }

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = new Grammar(USAGE)
                .value("-n,--nodes", "nodes", "the number of nodes that may join, each with its own token (default: 1)")
                .value("--minutes", "minutes", "how long the tokens are valid (default: " + MINUTES + ")")
                .value("--port", "port",
                        "the port on which to wait for the new nodes (default: the first free port after the node's)")
                .value("--out", "file", "write the tokens to this file, one per line, instead of printing them")
                .withHelp()
                .read(words);
        if (given.has("--help")) {
            terminal.out().print(given.grammar().help());
            return Exit.OK;
        }
        int nodes = given.integer("--nodes", 1, 1);
        int minutes = given.integer("--minutes", MINUTES, 1);
        if (nodes > NODES_MAX) throw given.grammar().misused("--nodes must be at most " + NODES_MAX);
        if (minutes > MINUTES_MAX) throw given.grammar().misused("--minutes must be at most " + MINUTES_MAX);
        return new ServerInvite().invite(terminal, given, nodes, Duration.ofMinutes(minutes));
    }

    private int invite(Terminal terminal, Arguments given, int nodes, Duration life) {
        String host = inviter.host();
        int port = given.has("--port") ? given.integer("--port", 0, 1) : inviter.freePort();
        try (Invitations invitations = inviter.listen(port)) {
            var tokens = new StringBuilder();
            for (int i = 0; i < nodes; i++) tokens.append(invitations.invite(life, 1).reveal()).append('\n');
            PrintStream out = terminal.out();
            out.println("Run this on " + (nodes == 1 ? "the next machine"
                    : "each machine") + " within " + life.toMinutes() + " minutes:");
            out.println("  moldau --secure --join " + host + ":" + port);
            if (given.has("--out")) {
                SecretFile.write(Path.of(given.get("--out", "")), tokens.toString());
                out.println("When it asks for a token, enter " + (nodes == 1 ? "the line" : "one of the lines") + " of "
                        + given.get("--out", ""));
            } else if (!terminal.outIsPerson()) {
                out.println("When it asks for a token, enter " + (nodes == 1 ? "the line " : "one of the lines ")
                        + ShownSecret.whileRunning(terminal, tokens.toString().strip()));
            } else {
                out.println("It asks for a token" + (nodes == 1 ? ":" : ". Use a different one on each machine:"));
                tokens.toString().lines().forEach(each -> out.println("  " + each));
            }
            out.flush();
            if (terminal.errIsPerson()) {
                terminal.err().println("Keep this command running: it waits until "
                        + (nodes == 1 ? "the node has" : "all nodes have")
                        + " joined. Ctrl-C withdraws the invitation.");
            }
            invitations.serve(inviter::welcome, line -> say(out, line));
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2001 ADDRESS_IN_USE", host + ":" + port + ": " + e.getMessage());
        }
        return Exit.OK;
    }

    private static void say(PrintStream out, String line) {
        out.println(line);
        out.flush();
    }
}
