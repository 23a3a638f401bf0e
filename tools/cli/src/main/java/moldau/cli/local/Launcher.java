package moldau.cli.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;

/// Starts and stops other `moldau` processes, and recognizes nodes among the processes of this machine.
public final class Launcher {
    /// The main class that `bin/launch.sh` passes to the JVM.
    private static final String ENTRY_POINT = "moldau.cli.Main";

    private Launcher() {}

    /// Returns the command that starts another `moldau` process: the script in `MOLDAU_HOME`, or else this JVM's `java`
    /// with the same class path.
    public static List<String> command() {
        String home = System.getenv("MOLDAU_HOME");
        if (home != null && Files.isExecutable(Path.of(home, "moldau"))) return List.of(home + "/moldau");
        return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xms32m", "-Xmx256m",
                "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow",
                "-cp", System.getProperty("java.class.path"), ENTRY_POINT);
    }

    /// Requests a graceful shutdown of a process, and does not wait.
    ///
    /// @throws Failure if this user may not signal the process
    public static void stop(ProcessHandle process) {
        if (!process.destroy() && process.isAlive()) throw notOurs(process);
    }

    /// Ends a process as `kill -9` does, and does not wait.
    ///
    /// @throws Failure if this user may not signal the process
    public static void kill(ProcessHandle process) {
        if (!process.destroyForcibly() && process.isAlive()) throw notOurs(process);
    }

    private static Failure notOurs(ProcessHandle process) {
        String owner = process.info().user().orElse("");
        return Failure.of(Exit.DENIED, "M-2031 NOT_PERMITTED", "the node, process " + process.pid() + ", is "
                + (owner.isEmpty() ? "another user's"
                : "owned by user " + owner) + ": you have no permission to stop it")
                .hint("as that user", "run the same command with sudo" + (owner.isEmpty() ? "" : " -u " + owner));
    }

    /// Returns the command line of a process, or nothing if it is hidden. The JDK gives nothing for one that is
    /// longer than a page of memory, so Linux is asked directly.
    public static String[] arguments(ProcessHandle process) {
        try {
            byte[] line = Files.readAllBytes(Path.of("/proc", Long.toString(process.pid()), "cmdline"));
            return new String(line, StandardCharsets.UTF_8).split("\0");
        } catch (IOException _) {
            return process.info().arguments().orElse(new String[0]);
        }
    }

    /// The arguments of a node's process that follow the main class.
    public static List<String> words(String[] arguments) {
        List<String> all = List.of(arguments);
        return all.subList(all.indexOf(ENTRY_POINT) + 1, all.size());
    }

    /// Whether these are the arguments of `java … Main [kafka-server-start | server start | -c …] …`.
    public static boolean isNode(String[] arguments) {
        int main = List.of(arguments).indexOf(ENTRY_POINT);
        if (main < 0) return false;
        String first = main + 1 < arguments.length ? arguments[main + 1] : "";
        String second = main + 2 < arguments.length ? arguments[main + 2] : "";
        return first.isEmpty() || first.startsWith("-") || first.endsWith(".properties")
                || first.equals("kafka-server-start")
                || first.equals("server") && second.equals("start");
    }
}
