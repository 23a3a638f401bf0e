package moldau.streams.engine.dsl;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import moldau.streams.errors.TopologyException;

/// Programs may ask for the same topics several times; they are read once.
final class SameSources {
    private SameSources() {
    }

    static void merge(GraphStep root) {
        List<GraphStep> kept = new ArrayList<>();
        for (GraphStep step : root.children()) {
            if (!(step.part instanceof StreamSource source)) {
                continue;
            }
            GraphStep same = null;
            for (GraphStep other : kept) {
                StreamSource first = (StreamSource) other.part;
                if (first.readsTheSameAs(source)) {
                    first.checkMergeable(source);
                    same = other;
                } else if (!Collections.disjoint(first.topics(), source.topics())) {
                    throw new TopologyException("Streams read either the same topics or different ones, but "
                            + first.topics() + " and " + source.topics() + " have some in common. Read each topic"
                            + " as a stream of its own, and merge those.");
                }
            }
            if (same == null) {
                kept.add(step);
            } else {
                for (GraphStep child : step.children()) {
                    step.removeChild(child);
                    same.addChild(child);
                }
                root.removeChild(step);
            }
        }
    }
}
