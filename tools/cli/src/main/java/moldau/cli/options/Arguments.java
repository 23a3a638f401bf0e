package moldau.cli.options;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.base.settings.Quantities;

/// What stood on a command line.
public final class Arguments {
    private final Grammar grammar;
    private final Map<String, List<String>> options;
    private final List<String> mentions;
    private final List<String> rest;

    Arguments(Grammar grammar, Map<String, List<String>> options, List<String> mentions, List<String> rest) {
        this.grammar = grammar;
        this.options = options;
        this.mentions = mentions;
        this.rest = rest;
    }

    public boolean has(String option) {
        return options.containsKey(grammar.canonical(option));
    }

    /// The options that were given, in order of their first mention.
    public List<String> options() {
        return List.copyOf(options.keySet());
    }

    /// The same, each as often and where it stood.
    public List<String> mentions() {
        return List.copyOf(mentions);
    }

    /// The last value given for an option, or `otherwise`.
    public String get(String option, String otherwise) {
        List<String> values = options.get(grammar.canonical(option));
        return values == null ? otherwise : values.getLast();
    }

    /// All values given for an option, in order.
    public List<String> all(String option) {
        return options.getOrDefault(grammar.canonical(option), List.of());
    }

    /// A whole number.
    ///
    /// @throws Failure with [Exit#USAGE] if it is none
    public long number(String option, long otherwise) {
        String text = get(option, null);
        if (text == null) return otherwise;
        try {
            return Long.parseLong(text.trim());
        } catch (NumberFormatException e) {
            throw grammar.notNumber(option, text, "");
        }
    }

    /// As above, of what an `int` holds: more than that must not become another number.
    public int integer(String option, int otherwise) {
        long number = number(option, otherwise);
        return (int) number == number ? (int) number : tooLarge(option, Integer.MAX_VALUE);
    }

    /// As above, of what a `short` holds.
    public short small(String option, int otherwise) {
        int number = integer(option, otherwise);
        return (short) ((short) number == number ? number : tooLarge(option, Short.MAX_VALUE));
    }

    private int tooLarge(String option, int most) {
        throw grammar.notNumber(option, get(option, ""), " up to " + most);
    }

    /// As above, of what may not be below `least`.
    public int integer(String option, int otherwise, int least) {
        int number = integer(option, otherwise);
        if (has(option) && number < least) {
            throw grammar.misused(option + " must be at least " + least + ", not " + number);
        }
        return number;
    }

    /// A duration that was given.
    ///
    /// @throws Failure with [Exit#USAGE] if it is none
    public long durationMs(String option) {
        String text = get(option, "");
        long ms = Quantities.msOrNone(text);
        if (ms < 0) throw grammar.misused("'" + text + "' is not a duration such as 30s, 5m, 12h or 7d");
        return ms;
    }

    /// @throws Failure with [Exit#USAGE] if more than one of these was given
    public void exclude(String... alternatives) {
        String first = null;
        for (String each : alternatives) {
            if (!has(each)) continue;
            if (first != null) throw grammar.misused(first + " and " + each + " cannot be used together");
            first = each;
        }
    }

    /// @throws Failure with [Exit#USAGE] if `option` was given without one that it has no effect without
    public void require(String option, String other) {
        if (has(option) && !has(other)) throw grammar.misused(option + " has no effect without " + other);
    }

    /// The words that belong to no option.
    public List<String> words() {
        return rest;
    }

    /// The one word this command is about, or `otherwise` if there is none.
    ///
    /// @throws Failure with [Exit#USAGE] if there are more
    public String word(String otherwise) {
        if (rest.size() > 1) throw grammar.misused("did not expect '" + rest.get(1) + "'");
        return rest.isEmpty() ? otherwise : rest.getFirst();
    }

    /// The one word this command is about.
    ///
    /// @param what it is, such as `a topic`
    /// @throws Failure with [Exit#USAGE] if there is none, or more
    public String onlyWord(String what) {
        if (rest.isEmpty()) throw grammar.misused("needs " + what);
        return word("");
    }

    /// `key=value` pairs of an option that may be repeated.
    ///
    /// @throws Failure with [Exit#USAGE] if there is no `=`
    public Map<String, String> pairs(String option) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String each : all(option)) {
            int equals = each.indexOf('=');
            if (equals <= 0) throw grammar.misused(option + " needs key=value, not '" + each + "'");
            pairs.put(each.substring(0, equals).trim(), each.substring(equals + 1));
        }
        return pairs;
    }

    public Grammar grammar() {
        return grammar;
    }
}
