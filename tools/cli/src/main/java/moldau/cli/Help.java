package moldau.cli;

import java.io.PrintStream;
import java.util.List;
import moldau.cli.options.CommandText;

/// Prints lists of commands: all of them for `moldau help`, or the verbs of one command.
final class Help {
    private static final String PROGRAM = "moldau ";

    private Help() {}

    static void printAll(PrintStream out) {
        out.println("Runs Moldau, a drop-in replacement for Apache Kafka, and manages its clusters.");
        out.println("\nusage: moldau [COMMAND] [OPTIONS]");
        print(out, PROGRAM);
        out.print("""

                Commands find the cluster through -b host:port, the variable MOLDAU_BROKERS, or the node in the
                current directory. Kafka's scripts, such as kafka-topics.sh, are in bin/. Each command has --help.

                Example:
                  moldau topic create --help
                """);
    }

    static void printVerbs(PrintStream out, String command) {
        String prefix = PROGRAM + command + " ";
        out.println("Runs one of the " + command + " commands below. Each of them has --help.");
        out.println("\nusage: " + prefix + "VERB [OPTIONS]");
        List<CommandText> verbs = print(out, prefix);
        out.println("\nExample:");
        for (String line : verbs.getFirst().example()) out.println("  " + line);
    }

    /// Prints the commands whose names begin with `prefix` under their headings, and returns them.
    private static List<CommandText> print(PrintStream out, String prefix) {
        List<CommandText> commands = CommandText.all().stream().filter(each -> each.name().startsWith(prefix)).toList();
        int width = commands.stream().mapToInt(each -> each.name().length()).max().orElseThrow() - PROGRAM.length();
        String heading = "";
        for (CommandText each : commands) {
            if (!each.heading().equals(heading)) out.println("\n" + each.heading() + ":");
            heading = each.heading();
            out.printf("  %-" + width + "s  %s%n", each.name().substring(PROGRAM.length()), each.summary());
        }
        return commands;
    }
}
