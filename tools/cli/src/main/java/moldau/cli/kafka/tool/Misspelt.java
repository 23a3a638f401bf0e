package moldau.cli.kafka.tool;

import java.util.List;
import java.util.Locale;
import moldau.base.Spelling;
import moldau.base.failure.Failure;

/// Detects misspelled field names in the JSON files of Kafka's tools. Unknown fields are ignored, as in Kafka, unless
/// they closely resemble a known field.
public final class Misspelt {
    private static final int LETTERS_MIN = 4;

    private Misspelt() {}

    /// @throws Failure if `name` looks like a misspelling of one of the `known` fields
    public static void check(String name, String... known) {
        if (name.length() < LETTERS_MIN || List.of(known).contains(name)) return;
        String nearest = Spelling.to(name.toLowerCase(Locale.ROOT), List.of(known));
        if (!nearest.isEmpty()) throw Failure.usage("Unknown field '" + name + "', did you mean " + nearest + "?");
    }
}
