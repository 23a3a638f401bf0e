package moldau.cli.terminal;

/// Words of the commands that are printed for people to copy into a shell.
public final class ShellWords {
    private ShellWords() {}

    /// Returns this program as it was called, such as `./moldau`.
    public static String moldau(Terminal terminal) {
        return quoted(terminal.environment().getOrDefault("MOLDAU_COMMAND", "moldau"));
    }

    /// Single-quotes a word that is empty or has anything but letters, digits and `/._-+@:,`.
    public static String quoted(String word) {
        boolean isPlain = word.chars().allMatch(c -> Character.isLetterOrDigit(c) || "/._-+@:,".indexOf(c) >= 0);
        return isPlain && !word.isEmpty() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
