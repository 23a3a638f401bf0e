package moldau.streams.engine.dsl;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import moldau.streams.engine.topology.TopologyDraft;
import moldau.streams.errors.TopologyException;

/// One operation in the logical graph. It becomes one or several nodes of the topology.
final class GraphStep {
    /// What an operation may do to the records, as far as optimizations care.
    enum Effect {
        NONE, NEW_KEYS, NEW_VALUES,
        /// The records of several steps in one stream.
        MERGE
    }

    /// Writes the operation into a topology.
    interface Part {
        /// @param parents names of the nodes that the operation gets records from
        void write(TopologyDraft blueprint, List<String> parents);
    }

    /// The node that the steps below get records from.
    final String name;
    final Effect effect;
    final Part part;
    /// Whether records with null keys have a result here, so that no repartition above drops them.
    final boolean wantsNullKeys;
    private final Set<GraphStep> parents = new LinkedHashSet<>();
    private final Set<GraphStep> children = new LinkedHashSet<>();
    /// Steps are written by this order, parents first.
    int order;
    /// Null if the rows here belong to no windows, or to those of the steps above.
    private Long closesAfterMs;

    GraphStep(String name, Effect effect, boolean wantsNullKeys, Part part) {
        this.name = name;
        this.effect = effect;
        this.wantsNullKeys = wantsNullKeys;
        this.part = part;
    }

    GraphStep(String name, Effect effect, Part part) {
        this(name, effect, false, part);
    }

    GraphStep(String name, Part part) {
        this(name, Effect.NONE, false, part);
    }

    void addChild(GraphStep child) {
        children.add(child);
        child.parents.add(this);
    }

    void removeChild(GraphStep child) {
        children.remove(child);
        child.parents.remove(this);
    }

    Set<GraphStep> parents() {
        return parents;
    }

    /// A copy: the caller may change the graph meanwhile.
    List<GraphStep> children() {
        return new ArrayList<>(children);
    }

    /// This step or the first one above it for which the question is answered by yes.
    GraphStep upwards(Predicate<GraphStep> question) {
        if (question.test(this)) {
            return this;
        }
        for (GraphStep parent : parents) {
            GraphStep found = parent.upwards(question);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /// Rows from here on belong to windows that take late records for so long.
    void closesAfter(long graceMs) {
        closesAfterMs = graceMs;
    }

    /// How long the windows of these rows take late records; the longest if there are several.
    ///
    /// @throws TopologyException if some rows belong to no window
    long closesAfter() {
        if (closesAfterMs != null) {
            return closesAfterMs;
        }
        if (parents.isEmpty()) {
            throw new TopologyException(
                    "Results are suppressed until their window closes, but the results of " + name
                            + " have no window. Use a windowed aggregation first, or suppress untilTimeLimit.");
        }
        return parents.stream().mapToLong(GraphStep::closesAfter).max().orElseThrow();
    }

    void write(TopologyDraft blueprint) {
        part.write(blueprint, parents.stream().map(parent -> parent.name).toList());
    }
}
