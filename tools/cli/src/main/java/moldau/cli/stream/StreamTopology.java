package moldau.cli.stream;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;

/// `moldau stream topology`: draws a topology, or compares two and reports the state that an upgrade would lose.
final class StreamTopology {
    private static final String USAGE = "moldau stream topology NAME|FILE [FILE]";

    private StreamTopology() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar(USAGE)
                .flag("--mermaid", "print a Mermaid diagram"), words);
        if (given == null) return Exit.OK;
        List<String> named = given.words();
        if (named.isEmpty()) throw given.grammar().misused("expected an application or a file");
        if (named.size() == 2 && given.has("--mermaid")) {
            throw given.grammar().misused("--mermaid draws one topology and cannot be used with a second file");
        }
        TopologyText next = named.size() < 2 ? null : TopologyText.of(Path.of(named.get(1)));
        if (isFile(named.getFirst())) {
            TopologyText one = TopologyText.of(Path.of(named.getFirst()));
            if (next != null) return report(terminal, TopologyChange.between(one, next));
            draw(terminal, given, one);
            return Exit.OK;
        }
        return Session.run(terminal, given, null, cluster -> {
            RunningApplication running = RunningApplication.named(cluster, named.getFirst());
            if (next != null) return report(terminal, TopologyChange.between(running, next));
            draw(terminal, given, running.drawn());
            if (given.has("--mermaid")) return Exit.OK;
            if (running.census().processes().isEmpty()) terminal.out().println("no instance is running");
            if (!running.stores().isEmpty()) {
                terminal.out().println("\nstores\n  " + String.join("\n  ", running.stores()));
            }
            return Exit.OK;
        });
    }

    private static void draw(Terminal terminal, Arguments given, TopologyText topology) {
        if (given.has("--mermaid")) new MermaidDrawing(terminal.out()).draw(topology);
        else new TreeDrawing(terminal.out()).draw(topology);
    }

    private static boolean isFile(String word) {
        return word.contains("/") || Files.isRegularFile(Path.of(word));
    }

    private static int report(Terminal terminal, TopologyChange change) {
        for (String each : change.lines()) terminal.out().println(each);
        return change.loses() ? Exit.FAILED : Exit.OK;
    }
}
