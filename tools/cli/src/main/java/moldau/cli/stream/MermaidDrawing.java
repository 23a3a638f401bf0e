package moldau.cli.stream;

import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Map;
import moldau.base.Printable;

/// Prints a topology as a Mermaid flowchart.
final class MermaidDrawing {
    private final PrintStream out;
    /// The Mermaid node id of each processor node, topic and store.
    private final Map<String, String> shapes = new LinkedHashMap<>();

    MermaidDrawing(PrintStream out) {
        this.out = out;
    }

    void draw(TopologyText topology) {
        out.println("flowchart TD");
        for (TopologyText.Part part : topology.parts()) {
            out.println("  subgraph s" + part.id() + " [sub-topology " + part.id() + "]");
            for (TopologyText.Node each : part.nodes().values()) {
                out.println("    " + shape("node " + each.name()) + "[" + quote(each.name()) + "]");
            }
            out.println("  end");
        }
        for (TopologyText.Part part : topology.parts()) {
            for (TopologyText.Node each : part.nodes().values()) arrows(part, each);
        }
    }

    private void arrows(TopologyText.Part part, TopologyText.Node node) {
        String own = shape("node " + node.name());
        for (String each : node.names()) {
            switch (node.kind()) {
                case SOURCE -> out.println("  " + cylinder("topic", each) + " --> " + own);
                case SINK -> out.println("  " + own + " --> " + cylinder("topic", each));
                case PROCESSOR -> out.println("  " + own + " --- " + cylinder("store", each));
            }
        }
        for (String each : node.below()) {
            if (part.nodes().containsKey(each)) out.println("  " + own + " --> " + shape("node " + each));
        }
    }

    private String shape(String what) {
        return shapes.computeIfAbsent(what, _ -> "n" + shapes.size());
    }

    private String cylinder(String kind, String name) {
        String shape = kind.equals("store") ? "[(" + quote(name) + ")]" : "([" + quote(name) + "])";
        return shape(kind + " " + name) + shape;
    }

    private static String quote(String text) {
        return '"' + Printable.escape(text).replace("\"", "#quot;") + '"';
    }
}
