package moldau.cli.terminal;

/// Ends the process of a command. Shutdown hooks do not run unless the command asks for them, because those of a
/// consumer would commit what was read and not printed.
public final class ProcessEnd {
    private static volatile boolean runsHooks;

    private ProcessEnd() {}

    /// For a command whose hooks only delete its temporary files.
    public static void runHooks() {
        runsHooks = true;
    }

    public static void with(int status) {
        if (runsHooks) System.exit(status);
        else Runtime.getRuntime().halt(status);
    }
}
