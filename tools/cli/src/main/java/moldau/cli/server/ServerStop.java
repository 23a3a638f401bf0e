package moldau.cli.server;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.broker.config.NodeSettings;
import moldau.cli.local.Launcher;
import moldau.cli.local.NodeFile;
import moldau.cli.options.Arguments;
import moldau.cli.terminal.Terminal;

/// `moldau server stop`: asks the node to end in good order, and waits until it did.
public final class ServerStop {
    private static final String USAGE = "moldau server stop [FILE] [-c FILE] [--timeout seconds]";

    private ServerStop() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = NodeOptions.grammar(USAGE)
                .value("--timeout", "seconds", "how long to wait for the shutdown (default: 120)")
                .read(words);
        if (given.has("--help")) {
            terminal.out().print(given.grammar().help());
            return Exit.OK;
        }
        int seconds = given.integer("--timeout", 120, 0);
        NodeSettings settings = NodeOptions.read(given, terminal.environment());
        NodeFile file = running(given, settings);
        ProcessHandle process = file.process();
        if (process == null) throw notRunning(settings);
        long beganMs = System.currentTimeMillis();
        Launcher.stop(process);
        try {
            process.onExit().get(seconds, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw Failure.of(Exit.FAILED, "M-2009 STILL_RUNNING",
                    "the node, process " + process.pid() + ", did not stop within " + seconds + " s")
                    .hint("by force", "kill -9 " + process.pid() + "   (the next start recovers)");
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException("waiting for process " + process.pid(), e);
        }
        terminal.out().println("stopped " + (file.isStarting() ? "process " + file.pid() : file.address()) + " in "
                + (System.currentTimeMillis() - beganMs) + " ms");
        return Exit.OK;
    }

    /// The node that a command is about.
    ///
    /// @throws Failure if none runs on the data, or it is not the one at the port that was given
    static NodeFile running(Arguments given, NodeSettings settings) {
        NodeFile file = NodeFile.read(settings.metadataLogDir());
        if (file == null && NodeFile.isHidden(settings.metadataLogDir())) {
            throw Failure.of(Exit.DENIED, "M-2031 NOT_PERMITTED", "you have no permission to check whether a node is"
                    + " using the data in " + settings.metadataLogDir()).hint("as its owner",
                            "run the same command with sudo");
        }
        if (file == null || file.process() == null) throw notRunning(settings);
        if (!given.has("--port") || file.listensAt(given.number("--port", 0))) return file;
        throw Failure.of(Exit.NOT_FOUND, "M-2010 NOT_RUNNING", "the node that uses the data in "
                + settings.metadataLogDir() + (file.isStarting() ? " is still starting, and does not listen"
                        : " listens at " + file.address() + ", not") + " at port " + given.get("--port", ""))
                .hint("that one", "omit --port")
                .hint("another", "add -c server.properties, or --set log.dirs=...");
    }

    static Failure notRunning(NodeSettings settings) {
        return Failure.of(Exit.NOT_FOUND, "M-2010 NOT_RUNNING",
                "no running node uses the data in " + settings.metadataLogDir())
                .hint("start it", "moldau")
                .hint("another node", "add -c server.properties, or --set log.dirs=...");
    }
}
