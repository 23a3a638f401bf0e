package moldau.cli.kafka.tool;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.local.SettingsFile;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClientSettings;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.client.Consumer;
import moldau.client.Refused;

/// What all of Kafka's tools that talk to a cluster have in common.
public final class Tool {
    private static final List<String> FILES = List.of("--command-config", "--producer.config", "--consumer.config");
    private static final List<String> PROPERTIES = List.of("--command-property");

    private Tool() {}

    public static Grammar grammar(String usage) {
        return new Grammar(usage, Grammar.Voice.KAFKAS)
                .connection("--bootstrap-server", "host:port,...", "REQUIRED: the brokers to connect to")
                .connection("--command-config", "file", "a properties file with client settings, such as TLS and SASL")
                .flag("--help", "show this help");
    }

    /// Reads the words; prints the help if it is asked for.
    ///
    /// @return null if nothing is left to do
    public static Arguments read(Terminal terminal, Grammar grammar, List<String> words) {
        Arguments given = readAny(terminal, grammar, words);
        if (given != null) needs(given, "--bootstrap-server");
        return given;
    }

    /// As above, for tools that word it otherwise when nobody says where the cluster is.
    public static Arguments readAny(Terminal terminal, Grammar grammar, List<String> words) {
        if (words.isEmpty()) throw grammar.misused("no options were given");
        Arguments given = grammar.read(words);
        if (!given.has("--help")) {
            warn(terminal, given);
            return given;
        }
        terminal.out().print(grammar.help());
        return null;
    }

    private static void warn(Terminal terminal, Arguments given) {
        for (String file : FILES) {
            if (!given.grammar().has(file)) continue;
            try {
                ClientSettings.warn(terminal.err(), "WARN", settings(given, file));
            } catch (Failure unreadable) {
                // Said when it is used, after what is wrong with the options.
                return;
            }
        }
        for (String pairs : PROPERTIES) {
            if (given.grammar().has(pairs)) ClientSettings.warn(terminal.err(), "WARN", given.pairs(pairs));
        }
    }

    /// @throws Failure if one of these was not given
    public static void needs(Arguments given, String... options) {
        for (String each : options) {
            if (!given.has(each)) throw given.grammar().misused("Missing required argument \"" + label(each) + "\"");
        }
    }

    /// @throws Failure if `option` was given, and one of these with it
    public static void conflicts(Arguments given, String option, String... others) {
        if (!given.has(option)) return;
        for (String each : others) {
            if (!given.has(each)) continue;
            throw given.grammar().misused("Option \"" + label(option) + "\" can't be used with option \""
                    + label(each) + "\"");
        }
    }

    /// As Kafka's tools write an option.
    public static String label(String option) {
        return "[" + option.substring(2) + "]";
    }

    /// Settings of the connection: the file, then what stands on the command line.
    public static Map<String, String> settings(Arguments given, String file, String property) {
        Map<String, String> settings = new TreeMap<>(settings(given, file));
        settings.putAll(given.pairs(property));
        return settings;
    }

    /// The cluster, which is waited for if it is not there yet.
    public static ClusterClients open(Terminal terminal, Arguments given) {
        return new ClusterClients(given.get("--bootstrap-server", ""), settings(given, "--command-config"))
                .patient(terminal.err(), -1);
    }

    /// As above, of tools that may ask the controllers instead (KIP-919).
    public static ClusterClients openEither(Terminal terminal, Arguments given) {
        return openEither(terminal, given, "--command-config");
    }

    /// As above.
    ///
    /// @param file the option that names the file of the connection's settings
    public static ClusterClients openEither(Terminal terminal, Arguments given, String file) {
        Map<String, String> settings = settings(given, file);
        ClusterClients cluster = given.has("--bootstrap-server")
                ? new ClusterClients(given.get("--bootstrap-server", ""), settings)
                : ClusterClients.ofControllers(given.get("--bootstrap-controller", ""), settings);
        return cluster.patient(terminal.err(), -1);
    }

    /// Opens a consumer with Apache Kafka's defaults, on which the users of these scripts rely.
    ///
    /// @param chosen settings that options stand for
    public static Consumer consumer(ClusterClients cluster, Map<String, String> chosen) {
        cluster.prefer("isolation.level", "read_uncommitted");
        cluster.prefer("auto.offset.reset", "latest");
        return cluster.consumer(chosen);
    }

    /// How long a producer with these settings waits for its topic; below 0 if they do not say, or say nonsense, which
    /// the producer will tell.
    public static long blockMs(Map<String, String> settings) {
        String text = settings.getOrDefault("max.block.ms", "").strip();
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : -1;
    }

    public static Map<String, String> settings(Arguments given, String file) {
        return given.has(file) ? SettingsFile.read(given.get(file, "")) : Map.of();
    }

    /// Prints a failure as a tool does that begins its line with `title`, and says 1.
    public static int failed(Terminal terminal, String title, RuntimeException why) {
        terminal.out().println(title + words(why));
        return Exit.FAILED;
    }

    /// What went wrong, as Kafka's clients say it: without what it is about.
    public static String words(RuntimeException why) {
        return why instanceof Refused refused ? refused.words() : why.getMessage();
    }
}
