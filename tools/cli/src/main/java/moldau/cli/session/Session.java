package moldau.cli.session;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import moldau.base.Spelling;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.local.ClientFile;
import moldau.cli.local.NodeFolders;
import moldau.cli.local.SettingsFile;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.terminal.Lines;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.records.subject.RegistryError;
import moldau.wire.Errors;
import moldau.wire.message.MetadataResponse;

/// A command that talks to a cluster: its options, the cluster, and what failures mean to people.
public final class Session {
    /// What a command does with its cluster.
    public interface Work {
        int run(ClusterClients cluster);
    }

    private Session() {}

    /// The options that all such commands have.
    public static Grammar grammar(String usage) {
        return new Grammar(usage)
                .connection("-b,--brokers,--bootstrap-server", "host:port,...",
                        "the brokers to connect to (default: MOLDAU_BROKERS, or the node in this directory)")
                .connection("--command-config", "file", "a properties file with client settings, such as TLS and SASL")
                .connection("-X", "key=value", "a client setting; can be repeated")
                .withHelp();
    }

    /// Reads the words; prints the help if it is asked for.
    ///
    /// @return null if nothing is left to do
    public static Arguments read(Terminal terminal, Grammar grammar, List<String> words) {
        Arguments given = grammar.read(words);
        if (!given.has("--help")) return given;
        terminal.out().print(grammar.help());
        return null;
    }

    /// Connects, works, and explains what failed.
    ///
    /// @param topic the command is about, to find what was meant; may be null
    public static int run(Terminal terminal, Arguments given, String topic, Work work) {
        return run(() -> open(terminal, given), topic, work);
    }

    /// The same with the cluster at an address.
    public static int run(String brokers, Work work) {
        return run(brokers, Map.of(), work);
    }

    /// The same with settings to get in.
    public static int run(String brokers, Map<String, String> settings, Work work) {
        return run(() -> new ClusterClients(brokers, settings), null, work);
    }

    /// The same in the terminal's world.
    public static int run(Terminal terminal, String brokers, Map<String, String> settings, Work work) {
        return run(() -> new ClusterClients(brokers, settings).in(terminal.world()), null, work);
    }

    private static int run(Supplier<ClusterClients> opening, String topic, Work work) {
        try (ClusterClients cluster = opening.get()) {
            try {
                return work.run(cluster);
            } catch (Refused refused) {
                throw explained(cluster, refused, topic);
            } catch (RegistryError error) {
                throw RegistryOption.explained(error);
            } catch (Unreachable e) {
                throw !cluster.usesClientFile() ? unreachable(e) : unreachable(e).hint("settings used",
                        ClientFile.FILE + "; for a node without TLS, add -X security.protocol=PLAINTEXT");
            }
        } catch (Unreachable e) {
            throw unreachable(e);
        } catch (IllegalArgumentException e) {
            // What a client says of its settings.
            throw Failure.usage(e.getMessage()).hint("settings come from", "-b, --command-config and -X");
        }
    }

    static Failure unreachable(Unreachable e) {
        return Failure.of(Exit.NOT_REACHABLE, "M-2011 NOT_REACHABLE", e.getMessage())
                .hint("start a node", "moldau")
                .hint("elsewhere", "add -b host:port to use another cluster")
                .hint("find the cause", "moldau doctor, with the same connection options");
    }

    /// What `--command-config`, `-X` and `-b` say together; `bootstrap.servers` is empty if nobody names a broker.
    public static Map<String, String> settings(Terminal terminal, Arguments given) {
        var settings = new LinkedHashMap<String, String>();
        if (given.has("--command-config")) settings.putAll(SettingsFile.read(given.get("--command-config", "")));
        settings.putAll(given.pairs("-X"));
        choose(settings, given, "--brokers", "bootstrap.servers", given.get("--brokers", ""));
        ClientSettings.warn(terminal.err(), "warning", settings);
        String brokers = settings.getOrDefault("bootstrap.servers", "");
        if (brokers.isEmpty()) brokers = terminal.environment().getOrDefault("MOLDAU_BROKERS", "");
        settings.put("bootstrap.servers", withPorts(brokers));
        return settings;
    }

    private static ClusterClients open(Terminal terminal, Arguments given) {
        Map<String, String> settings = settings(terminal, given);
        String brokers = takeBrokers(settings);
        SavedLogin login = terminal.world() == null ? SavedLogin.toUse(terminal, brokers, settings) : null;
        if (login != null) {
            // Asking now explains a login that has ended better than a failed connection would.
            login.token();
            login.clientSettings().forEach(settings::putIfAbsent);
        }
        return new ClusterClients(brokers, settings).in(terminal.world());
    }

    /// Removes the brokers from the result of [#settings]. If it names none, returns those of the node here.
    public static String takeBrokers(Map<String, String> settings) {
        String brokers = settings.remove("bootstrap.servers");
        return brokers.isEmpty() ? withPorts(NodeFolders.addressHere()) : brokers;
    }

    /// The setting that an option stands for, into `chosen` if the option was given. It beats a file, which others
    /// share, but not what was typed beside it.
    ///
    /// @throws Failure if `-X` says otherwise
    public static void choose(Map<String, String> chosen, Arguments given, String option, String key, String value) {
        if (!given.has(option)) return;
        String typed = given.pairs("-X").getOrDefault(key, value).strip();
        boolean isSame = typed.equals(value) || key.equals("acks")
                && Set.of("all", "-1").containsAll(List.of(typed, value));
        if (!isSame) {
            throw given.grammar().misused("-X sets " + key + "=" + typed + ", but " + option + " sets " + value);
        }
        chosen.put(key, value);
    }

    /// A name without a port means Kafka's.
    public static String withPorts(String brokers) {
        var all = new StringBuilder();
        for (String each : brokers.split(",")) {
            String text = each.trim();
            if (text.isEmpty()) continue;
            int colon = text.lastIndexOf(':');
            boolean hasPort = colon > 0 && text.indexOf(']', colon) < 0;
            all.append(all.isEmpty() ? "" : ",").append(text).append(hasPort ? "" : ":9092");
        }
        return all.toString();
    }

    private static Failure explained(ClusterClients cluster, Refused refused, String topic) {
        int exit = switch (refused.code()) {
            case Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.GROUP_ID_NOT_FOUND, Errors.UNKNOWN_TOPIC_ID ->
                    Exit.NOT_FOUND;
            case Errors.TOPIC_AUTHORIZATION_FAILED, Errors.GROUP_AUTHORIZATION_FAILED,
                Errors.CLUSTER_AUTHORIZATION_FAILED, Errors.SASL_AUTHENTICATION_FAILED -> Exit.DENIED;
            default -> Exit.FAILED;
        };
        String code = "M-" + (1000 + refused.code()) + " " + refused.codeName();
        boolean isMissing = refused.code() == Errors.UNKNOWN_TOPIC_OR_PARTITION && topic != null;
        List<String> names = isMissing ? topicNames(cluster) : List.of();
        if (!isMissing || names.contains(topic)) return Failure.of(exit, code, refused.getMessage());
        Failure failure = Failure.of(exit, code,
                "topic '" + topic + "' does not exist at " + cluster.address());
        String nearest = Spelling.to(topic, names);
        if (!nearest.isEmpty()) failure.hint("did you mean", nearest);
        return failure.hint("create it", "moldau topic create " + topic);
    }

    private static List<String> topicNames(ClusterClients cluster) {
        return cluster.admin().topics().list().stream().map(MetadataResponse.Topic::name).toList();
    }

    /// Whether the person says yes to what a command is about to destroy.
    ///
    /// @param plan a sentence
    /// @throws Failure if nobody is there to ask
    public static boolean isConfirmed(Terminal terminal, Arguments given, String plan) {
        if (given.has("--yes")) return true;
        terminal.out().println(plan);
        if (!terminal.inIsPerson()) {
            throw Failure.usage("cannot ask for confirmation without a terminal: add --yes");
        }
        terminal.out().print("go on? [y/N] ");
        terminal.out().flush();
        String answer = Lines.read(terminal.in());
        return answer != null && answer.trim().toLowerCase(Locale.ROOT).startsWith("y");
    }
}
