package moldau.cli;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.local.NodeFolders;
import moldau.cli.options.Arguments;
import moldau.cli.options.CommandNames;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.MetadataResponse;

/// `moldau completion bash|zsh|fish` prints a completion script. The script calls `moldau complete -- WORDS`, which
/// prints the completions of the last word, one per line. Names of topics and groups come from the cluster.
final class Completion {
    private static final String BASH = """
            _moldau() {
              local IFS=$'\\n'
              COMPREPLY=($("${COMP_WORDS[0]}" complete -- "${COMP_WORDS[@]:1:COMP_CWORD}" 2> /dev/null))
            }
            complete -o default -F _moldau moldau ./moldau
            """;
    private static final String ZSH = """
            _moldau() {
              local -a found
              found=(${(f)"$($words[1] complete -- "${(@)words[2,CURRENT]}" 2> /dev/null)"})
              (( $#found )) && compadd -a found || _files
            }
            compdef _moldau moldau
            """;
    private static final String FISH = """
            function __moldau
              set -l words (commandline -opc)
              $words[1] complete -- $words[2..] (commandline -ct) 2> /dev/null
            end
            complete -c moldau -a '(__moldau)'
            """;
    private static final List<String> SHELLS = List.of("bash", "zsh", "fish");
    private static final Map<String, String> SCRIPTS = Map.of("bash", BASH, "zsh", ZSH, "fish", FISH);

    private static final Set<String> TOPIC_FOLLOWS = Set.of("produce", "consume", "topic describe", "topic alter",
            "topic trim", "topic delete", "-t", "--topic");
    private static final Set<String> GROUP_FOLLOWS = Set.of("group describe", "group members", "group explain",
            "group reset",
            "group delete", "-g", "--group");
    private static final Set<String> ADDRESS = Set.of("-b", "--brokers", "--bootstrap-server");
    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--[a-z][a-z-]+");
    /// Matches completions that need no quoting. Other names could inject commands into the user's command line.
    private static final Pattern PLAIN = Pattern.compile("[\\w.:@/+-]+");
    private static final String TIMEOUT_MS = "1500";

    private Completion() {}

    static int script(Terminal terminal, List<String> words) {
        Grammar grammar = new Grammar("moldau completion bash|zsh|fish").withHelp();
        Arguments given = Session.read(terminal, grammar, words);
        if (given == null) return Exit.OK;
        String script = SCRIPTS.get(given.word(""));
        if (script == null) {
            throw Failure.usage("name the shell: bash, zsh or fish")
                    .hint("bash", "source <(moldau completion bash)")
                    .hint("zsh", "source <(moldau completion zsh)")
                    .hint("fish", "moldau completion fish | source");
        }
        terminal.out().print(script);
        return Exit.OK;
    }

    static int complete(Terminal terminal, List<String> words) {
        List<String> line = !words.isEmpty() && words.getFirst().equals("--") ? words.subList(1, words.size()) : words;
        String begun = line.isEmpty() ? "" : line.getLast();
        List<String> before = line.isEmpty() ? line : line.subList(0, line.size() - 1);
        for (String each : candidates(terminal, before, begun)) {
            if (each.startsWith(begun) && PLAIN.matcher(each).matches()) terminal.out().println(each);
        }
        return Exit.OK;
    }

    private static Iterable<String> candidates(Terminal terminal, List<String> before, String begun) {
        if (before.isEmpty()) return CommandNames.all();
        String command = before.getFirst();
        if (!CommandNames.all().contains(command)) return List.of();
        List<String> verbs = command.equals("completion") ? SHELLS : CommandNames.verbsOf(command);
        boolean lacksVerb = before.size() > 1 && !verbs.contains(before.get(1));
        if (lacksVerb && !CommandNames.needsVerb(command)) verbs = List.of();
        if (begun.startsWith("-")) return options(before.subList(0, verbs.isEmpty() ? 1 : Math.min(2, before.size())));
        String last = before.getLast();
        if (before.size() == 1 && !verbs.isEmpty()) return verbs;
        boolean isNamed = before.size() == (verbs.isEmpty() ? 1 : 2);
        String place = isNamed ? String.join(" ", before) : last;
        if (TOPIC_FOLLOWS.contains(place)) return names(terminal, before, true);
        return GROUP_FOLLOWS.contains(place) ? names(terminal, before, false) : List.of();
    }

    /// Returns the long options that appear in the command's `--help` output.
    private static Iterable<String> options(List<String> command) {
        var asked = new ArrayList<>(command);
        asked.add("--help");
        var help = new ByteArrayOutputStream();
        var out = new PrintStream(help, true, StandardCharsets.UTF_8);
        Main.run(new Terminal(InputStream.nullInputStream(), out,
                new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8), Map.of(),
                false, false, false), asked);
        out.flush();
        var found = new TreeSet<String>();
        Matcher option = OPTION.matcher(help.toString(StandardCharsets.UTF_8));
        while (option.find()) found.add(option.group());
        return found;
    }

    /// Returns the names of the topics or groups, or an empty list if the cluster does not respond quickly.
    private static Iterable<String> names(Terminal terminal, List<String> before, boolean areTopics) {
        String brokers = terminal.environment().getOrDefault("MOLDAU_BROKERS", "");
        for (int i = 0; i + 1 < before.size(); i++) if (ADDRESS.contains(before.get(i))) brokers = before.get(i + 1);
        if (brokers.isEmpty()) brokers = NodeFolders.addressHere();
        var timeouts = Map.of("default.api.timeout.ms", TIMEOUT_MS, "request.timeout.ms", TIMEOUT_MS);
        try (var cluster = new ClusterClients(Session.withPorts(brokers), timeouts)) {
            ClusterAdmin admin = cluster.admin();
            if (areTopics) return admin.topics().list().stream().map(MetadataResponse.Topic::name).toList();
            return admin.groups().list(List.of(), List.of()).stream().map(ListGroupsResponse.Group::groupId).toList();
        } catch (RuntimeException e) {
            return List.of();
        }
    }
}
