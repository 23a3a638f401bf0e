package moldau.streams.engine.dsl;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import moldau.streams.errors.TopologyException;

/// Merges stream sources that read the same topics, so that each topic is read once.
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
                    throw new TopologyException("Two streams must read either the same topics or entirely different"
                            + " ones, but " + first.topics() + " and " + source.topics()
                            + " overlap. Read each topic as its own stream, and merge the streams.");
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
