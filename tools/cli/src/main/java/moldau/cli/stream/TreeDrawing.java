package moldau.cli.stream;

import java.io.PrintStream;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import moldau.base.Printable;

/// Draws a topology as trees, one below each source, for a terminal or a page of fixed width.
final class TreeDrawing {
    private final PrintStream out;

    TreeDrawing(PrintStream out) {
        this.out = out;
    }

    void draw(TopologyText topology) {
        for (TopologyText.Part part : topology.parts()) {
            if (part != topology.parts().getFirst()) out.println();
            out.println("sub-topology " + part.id() + (part.isGlobal() ? ", on every instance" : ""));
            Set<String> drawn = new HashSet<>();
            for (TopologyText.Node each : part.first()) {
                if (!each.names().isEmpty()) out.println("  " + names(each));
                draw(part, each, "  └─ ", "     ", drawn);
            }
        }
    }

    private void draw(TopologyText.Part part, TopologyText.Node node, String lead, String under, Set<String> drawn) {
        boolean isFirst = drawn.add(node.name());
        String more = switch (node.kind()) {
            case SOURCE -> "";
            case PROCESSOR -> node.names().isEmpty() ? "" : " (" + names(node) + ")";
            case SINK -> " ─> " + names(node);
        };
        out.println(lead + Printable.escape(node.name()) + more + (isFirst || node.below().isEmpty() ? "" : " ..."));
        if (!isFirst) return;
        List<TopologyText.Node> below = node.below().stream().map(part.nodes()::get)
                .filter(each -> each != null).toList();
        for (int i = 0; i < below.size(); i++) {
            boolean isLast = i == below.size() - 1;
            draw(part, below.get(i), under + (isLast ? "└─ " : "├─ "), under + (isLast ? "   " : "│  "), drawn);
        }
    }

    private static String names(TopologyText.Node node) {
        return Printable.escape(String.join(", ", node.names()));
    }
}
