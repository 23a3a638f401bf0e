package moldau.cli.stream;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.Utf8Text;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.base.os.WholeFile;
import moldau.status.StreamsTopics;

/// A topology as `Topology.describe()` prints it, of our library or of Kafka Streams.
record TopologyText(List<Part> parts) {
    private static final Pattern PART = Pattern.compile("\\s*Sub-topology: (\\d+)( for global store.*)?");
    private static final Pattern NODE =
            Pattern.compile("\\s*(Source|Processor|Sink): (.+?) \\((topics?|stores|extractor class): (.*)\\)");
    private static final Pattern BELOW = Pattern.compile("\\s*--> (.*)");
    private static final Pattern NAMES = Pattern.compile("\\[[\\w., -]*]");

    enum Kind { SOURCE, PROCESSOR, SINK }

    /// A sub-topology.
    ///
    /// @param nodes by name, in the order of the text
    record Part(int id, boolean isGlobal, Map<String, Node> nodes) {
        /// Returns the nodes that have no predecessor in this sub-topology.
        List<Node> first() {
            SortedSet<String> led = new TreeSet<>();
            for (Node each : nodes.values()) led.addAll(each.below());
            return nodes.values().stream().filter(each -> !led.contains(each.name())).toList();
        }
    }

    /// A source, processor or sink node.
    ///
    /// @param names the topics of a source or sink, or the stores of a processor. A topic pattern is kept as text.
    /// @param below the names of the downstream nodes
    record Node(Kind kind, String name, List<String> names, List<String> below) {}

    static TopologyText of(Path file) {
        try {
            return of(Utf8Text.of(WholeFile.read(file, InputLimit.COMMAND_FILE)), file.toString());
        } catch (IOException e) {
            throw Failure.of(Exit.NOT_FOUND, "M-2004 UNREADABLE_FILE", file + " cannot be read: " + e.getMessage());
        }
    }

    /// @param from names the text's origin in error messages
    static TopologyText of(String text, String from) {
        List<Part> parts = new ArrayList<>();
        Node last = null;
        for (String line : text.lines().toList()) {
            Matcher part = PART.matcher(line);
            Matcher node = NODE.matcher(line);
            Matcher below = BELOW.matcher(line);
            if (part.matches()) {
                parts.add(new Part(Integer.parseInt(part.group(1)), part.group(2) != null, new LinkedHashMap<>()));
            } else if (node.matches() && !parts.isEmpty()) {
                last = new Node(Kind.valueOf(node.group(1).toUpperCase(Locale.ROOT)), node.group(2),
                        names(node.group(4)), new ArrayList<>());
                parts.getLast().nodes().put(last.name(), last);
            } else if (below.matches() && last != null && !below.group(1).equals("none")) {
                last.below().addAll(List.of(below.group(1).split(", ")));
            }
        }
        if (parts.isEmpty()) {
            throw Failure.of(Exit.USAGE, "M-2042 NO_TOPOLOGY", from + " contains no sub-topology")
                    .hint("write one", "Files.writeString(path, topology.describe().toString())");
        }
        return new TopologyText(parts);
    }

    private static List<String> names(String text) {
        if (!NAMES.matcher(text).matches()) return List.of(text);
        String inside = text.substring(1, text.length() - 1);
        return inside.isEmpty() ? List.of() : List.of(inside.split(", "));
    }

    SortedSet<String> stores() {
        SortedSet<String> stores = new TreeSet<>();
        for (Part each : parts) {
            if (each.isGlobal()) continue;
            for (Node node : each.nodes().values()) if (node.kind() == Kind.PROCESSOR) stores.addAll(node.names());
        }
        return stores;
    }

    /// Returns the internal topics that connect sub-topologies, such as repartition topics.
    SortedSet<String> between() {
        SortedSet<String> between = new TreeSet<>();
        for (Part each : parts) {
            for (Node node : each.nodes().values()) {
                if (node.kind() != Kind.SINK) continue;
                for (String topic : node.names()) if (StreamsTopics.isInternal(topic)) between.add(topic);
            }
        }
        return between;
    }

    /// Topics from which a store's content comes within its sub-topology.
    SortedSet<String> inputsOf(String store) {
        SortedSet<String> inputs = new TreeSet<>();
        for (Part part : parts) {
            for (Node each : part.nodes().values()) {
                if (each.kind() == Kind.SOURCE && leadsTo(part, each, store)) inputs.addAll(each.names());
            }
        }
        return inputs;
    }

    private static boolean leadsTo(Part part, Node node, String store) {
        if (node.kind() == Kind.PROCESSOR && node.names().contains(store)) return true;
        for (String below : node.below()) {
            Node next = part.nodes().get(below);
            if (next != null && leadsTo(part, next, store)) return true;
        }
        return false;
    }
}
