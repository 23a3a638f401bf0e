package moldau.cli.options;

import java.util.List;
import java.util.stream.Stream;
import moldau.base.failure.Failure;

/// The commands of `moldau` and their verbs, as `commands.txt` declares them. Completion, the command reference and the
/// messages about a misspelt command follow from this. A command that runs does not read the file.
public final class CommandNames {
    /// The words after `moldau` of each command. The launcher handles `run` itself.
    private static final List<List<String>> DECLARED = CommandText.all().stream()
            .map(text -> List.of(text.name().split(" "))).filter(words -> words.getFirst().equals("moldau"))
            .map(words -> words.subList(1, words.size())).filter(words -> !words.getFirst().equals("run")).toList();

    private CommandNames() {}

    public static List<String> all() {
        return DECLARED.stream().map(List::getFirst).distinct().toList();
    }

    public static List<String> verbsOf(String command) {
        return DECLARED.stream().filter(words -> words.size() > 1 && words.getFirst().equals(command))
                .map(words -> words.get(1)).toList();
    }

    /// Whether the command does nothing without one of its verbs.
    public static boolean needsVerb(String command) {
        return !verbsOf(command).isEmpty() && !DECLARED.contains(List.of(command));
    }

    public static Failure unknownCommand(String command) {
        return Failure.unknownVerb("moldau", command, all());
    }

    /// @param aliases further verbs that the message offers, which stand for other commands
    public static Failure unknownVerb(String command, String verb, String... aliases) {
        return Failure.unknownVerb("moldau " + command, verb,
                Stream.concat(verbsOf(command).stream(), Stream.of(aliases)).toList());
    }
}
