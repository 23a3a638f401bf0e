package moldau.cli;

import java.security.Security;
import java.util.List;
import moldau.base.failure.Failure;
import moldau.broker.logging.LogProvider;
import moldau.broker.logging.LogStream;
import moldau.cli.options.SecretArguments;
import moldau.cli.terminal.ProcessEnd;
import moldau.cli.terminal.Terminal;
import moldau.client.net.ClientLog;
import moldau.client.net.MissingPlugins;

/// The `moldau` command, and Kafka's scripts, whose name comes as the first word. What a command does
/// is in its own class; here they only find their way.
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        prepareProcess();
        Thread.setDefaultUncaughtExceptionHandler(new Exhaustion.OfOtherThreads());
        Terminal terminal = Terminal.ofProcess();
        int exit = runProcess(terminal, List.of(args));
        terminal.out().flush();
        terminal.err().flush();
        // A server needs its shutdown hooks, but it does not come here before it has stopped.
        ProcessEnd.with(exit);
    }

    public static void prepareProcess() {
        applyTimeOfUnknownNames();
        // Log lines stay out of the commands' output. A node chooses its own stream again.
        ClientLog.silenceAll();
        LogStream.STANDARD_ERROR.choose();
        LogProvider.installForCommand();
        MissingPlugins.skipAll();
    }

    /// The JDK's own `java.security` sets ten seconds, which would beat the option. A restarted pod's name is unknown
    /// for a moment, and the other nodes would miss the pod for that long.
    private static void applyTimeOfUnknownNames() {
        String seconds = System.getProperty("sun.net.inetaddr.negative.ttl");
        if (seconds != null) Security.setProperty("networkaddress.cache.negative.ttl", seconds);
    }

    private static int runProcess(Terminal terminal, List<String> arguments) {
        try {
            SecretArguments.refuse(arguments);
        } catch (Failure failure) {
            return end(terminal, failure);
        }
        return run(terminal, arguments);
    }

    /// Runs a command to its end.
    ///
    /// @return one of [Exit]
    public static int run(Terminal terminal, List<String> words) {
        try {
            return Commands.run(terminal, words);
        } catch (Failure failure) {
            return end(terminal, failure);
        } catch (RuntimeException | Error e) {
            if (Exhaustion.behind(e) instanceof Failure failure) return end(terminal, failure);
            throw e;
        }
    }

    private static int end(Terminal terminal, Failure failure) {
        terminal.print(failure);
        return failure.exit();
    }
}
