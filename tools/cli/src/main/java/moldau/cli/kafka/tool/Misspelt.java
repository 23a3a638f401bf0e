package moldau.cli.kafka.tool;

import java.util.List;
import java.util.Locale;
import moldau.cli.terminal.Failure;
import moldau.cli.terminal.Spelling;

/// Fields of JSON files that Kafka's tools read. They pass over what they do not know, and so do ours, but for
/// what is almost one that counts.
public final class Misspelt {
    private static final int LETTERS_MIN = 4;

    private Misspelt() {}

    /// @throws Failure if a field is none of `known` and one of those was meant
    public static void check(String name, String... known) {
        if (name.length() < LETTERS_MIN || List.of(known).contains(name)) return;
        String nearest = Spelling.to(name.toLowerCase(Locale.ROOT), List.of(known));
        if (!nearest.isEmpty()) throw Failure.usage("Unknown field '" + name + "', did you mean " + nearest + "?");
    }
}
