package moldau.cli.options;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Spelling;
import moldau.base.failure.Failure;

/// The options of one command, and the reading of a command line by them: `--name value`,
/// `--name=value`, `-n 10`, `-n10`, and `--` before words that begin with a dash.
///
/// A command of ours takes only what its help shows: so many words as the usage has, and of a [#choice] only the values
/// that are listed. Kafka's tools are as lenient as Kafka's are.
///
/// Kept this small because it runs before everything else: see docs/internals/decisions/0005.
public final class Grammar {
    /// @param argument what the value is called in the usage; empty for a flag
    /// @param isOptional the value may be left off
    /// @param choices the values that it may have; empty for any
    /// @param isConnection whether it says how to reach the cluster; the help lists such options last
    record Option(List<String> names, String argument, boolean isOptional, List<String> choices, String purpose,
            boolean isConnection) {}

    /// Who words the complaints: ours, or one of the two readers of options that Kafka's tools have.
    public enum Voice {
        OURS,
        /// As jopt-simple.
        KAFKAS,
        /// As argparse4j, which says the usage first.
        ARGPARSE,
        /// As argparse4j where a tool says it its own way, in one line.
        ARGPARSE_BRIEF
    }

    private final String usage;
    private final Voice voice;
    private final Map<String, Option> byName = new LinkedHashMap<>();

    /// @param usage the command and its words, such as `moldau topic create NAME [-p 3]`
    public Grammar(String usage) {
        this(usage, Voice.OURS);
    }

    /// @param voice Kafka's for tools under Kafka's names, whose complaints scripts may look for
    public Grammar(String usage, Voice voice) {
        this.usage = usage;
        this.voice = voice;
    }

    /// An option without a value.
    ///
    /// @param names by commas, such as `-f,--force`; the last is the one it is asked by
    public Grammar flag(String names, String purpose) {
        return add(names, "", false, List.of(), purpose);
    }

    /// An option with a value; may be given more than once.
    public Grammar value(String names, String argument, String purpose) {
        return add(names, argument, false, List.of(), purpose);
    }

    /// An option with a value that says where the cluster is or how to connect to it.
    public Grammar connection(String names, String argument, String purpose) {
        return add(new Option(List.of(names.split(",")), argument, false, List.of(), purpose, true));
    }

    /// Adds `-h` and `--help`.
    public Grammar withHelp() {
        return flag("-h,--help", "show this help");
    }

    /// An option with one of some values, whatever the case of their letters.
    ///
    /// @param choices such as `json|name`
    public Grammar choice(String names, String choices, String purpose) {
        return add(names, choices, false, List.of(choices.split("\\|")), purpose);
    }

    /// An option whose value may be left off; it is then empty.
    public Grammar optional(String names, String argument, String purpose) {
        return add(names, argument, true, List.of(), purpose);
    }

    private Grammar add(String names, String argument, boolean isOptional, List<String> choices, String purpose) {
        return add(new Option(List.of(names.split(",")), argument, isOptional, choices, purpose, false));
    }

    private Grammar add(Option option) {
        for (String name : option.names()) {
            Option before = byName.put(name, option);
            assert before == null : name;
        }
        return this;
    }

    /// Reads a command line.
    ///
    /// @throws Failure with [Exit#USAGE] if an option is unknown or has no value that fits, or a word is too many
    public Arguments read(List<String> words) {
        Map<String, List<String>> options = new LinkedHashMap<>();
        List<String> mentions = new ArrayList<>();
        List<String> rest = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (word.equals("--")) {
                rest.addAll(words.subList(i + 1, words.size()));
                break;
            }
            if (word.length() < 2 || word.charAt(0) != '-') {
                rest.add(word);
                continue;
            }
            i = option(words, i, options, mentions);
        }
        if (voice == Voice.OURS && !rest.isEmpty() && !options.containsKey("--help")) {
            int most = UsageLine.wordsMax(usage, name -> has(name) && !byName.get(name).argument().isEmpty());
            if (rest.size() > most) throw misused("did not expect '" + rest.get(most) + "'");
        }
        return new Arguments(this, options, mentions, rest);
    }

    /// @return index of the last word that was eaten
    private int option(List<String> words, int at, Map<String, List<String>> options, List<String> mentions) {
        String word = words.get(at);
        int equals = word.indexOf('=');
        String name = word.startsWith("--") && equals > 0 ? word.substring(0, equals) : word;
        String value = name.length() < word.length() ? word.substring(equals + 1) : null;
        Option option = byName.get(name);
        if (option == null && !word.startsWith("--")) {
            name = word.substring(0, 2);
            option = byName.get(name);
            if (option != null && option.argument().isEmpty()) option = null;
            else if (word.length() > 2) value = word.substring(word.charAt(2) == '=' ? 3 : 2);
        }
        if (option == null) throw unknown(word);
        int last = at;
        if (option.argument().isEmpty()) {
            if (value != null && voice == Voice.OURS) throw misused(name + " takes no value");
            value = "";
        } else if (value == null) {
            String next = at + 1 < words.size() ? words.get(at + 1) : null;
            if (next != null && (!option.isOptional() || !next.startsWith("-"))) {
                value = next;
                last++;
            } else if (option.isOptional()) {
                value = "";
            } else {
                throw misused(switch (voice) {
                    case OURS -> name + " needs a value: " + name + " <" + option.argument() + ">";
                    case KAFKAS -> "Option " + bare(name) + " requires an argument";
                    case ARGPARSE, ARGPARSE_BRIEF -> argument(name) + ": expected one argument";
                });
            }
        }
        options.computeIfAbsent(option.names().getLast(), _ -> new ArrayList<>()).add(chosen(option, name, value));
        mentions.add(option.names().getLast());
        return last;
    }

    /// The value as the option's choices spell it.
    private String chosen(Option option, String name, String value) {
        List<String> choices = option.choices();
        if (choices.isEmpty()) return value;
        for (String each : choices) if (each.equalsIgnoreCase(value)) return each;
        Failure failure = Failure.usage(name + (choices.size() == 1 ? " must be " : " must be one of ")
                + String.join(", ", choices) + ", not '" + value + "'");
        String nearest = Spelling.to(value, choices);
        if (!nearest.isEmpty()) failure.hint("did you mean", name + " " + nearest);
        throw failure.hint("usage", usage);
    }

    private Failure unknown(String word) {
        if (isArgparse()) return misused("unrecognized arguments: '" + word + "'");
        int equals = word.indexOf('=');
        String name = equals > 0 ? word.substring(0, equals) : word;
        Failure failure = Failure.usage(voice == Voice.OURS
                ? name + " is not an option of this command" : bare(name) + " is not a recognized option");
        String nearest = Spelling.to(name, byName.keySet());
        if (!nearest.isEmpty()) failure.hint("did you mean", nearest);
        return failure.hint("usage", usage);
    }

    private boolean isArgparse() {
        return voice == Voice.ARGPARSE || voice == Voice.ARGPARSE_BRIEF;
    }

    private static String bare(String name) {
        return name.substring(name.startsWith("--") ? 2 : 1);
    }

    /// @param range that it has to be in; may be empty
    Failure notNumber(String option, String text, String range) {
        return misused(switch (voice) {
            case OURS -> option + " needs a number" + range + ", not '" + text + "'";
            case KAFKAS -> "Cannot parse argument '" + text + "' of option " + bare(option);
            case ARGPARSE, ARGPARSE_BRIEF -> argument(option) + ": could not convert '" + text
                    + "' to Integer (For input string: \"" + text + "\")";
        });
    }

    /// An option by all of its names, as argparse4j calls it.
    public String argument(String option) {
        return "argument " + names(option);
    }

    /// All names of an option, the longest first.
    public String names(String option) {
        return String.join("/", byName.get(option).names().reversed());
    }

    /// The command line is wrong as `message` says.
    public Failure misused(String message) {
        if (voice == Voice.ARGPARSE_BRIEF) {
            return Failure.usage("Command line error: " + message + ". Type --help for help.");
        }
        if (voice == Voice.ARGPARSE) {
            String program = usage.substring(0, usage.indexOf(' '));
            return Failure.usage("usage: " + usage + "\n" + program + ": error: " + message);
        }
        return Failure.usage(message).hint("usage", usage);
    }

    public boolean has(String name) {
        return byName.containsKey(name);
    }

    /// The name that an option is asked by, for any of its names.
    String canonical(String name) {
        Option option = byName.get(name);
        assert option != null : name;
        return option.names().getLast();
    }

    /// The text that `--help` prints.
    public String help() {
        return HelpPage.of(usage, byName.values().stream().distinct().toList());
    }
}
