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
    /// How an operator may change records, as far as it matters to topology optimization.
    enum Effect {
        NONE, NEW_KEYS, NEW_VALUES,
        /// The operator merges several streams into one.
        MERGE
    }

    /// Writes the operation into a topology.
    interface Part {
        /// @param parents names of the nodes that the operation gets records from
        void write(TopologyDraft blueprint, List<String> parents);
    }

    /// The name of the topology node from which child steps receive records.
    final String name;
    final Effect effect;
    final Part part;
    /// Whether this step emits results for records with null keys, so that upstream repartitions must not drop them.
    final boolean wantsNullKeys;
    private final Set<GraphStep> parents = new LinkedHashSet<>();
    private final Set<GraphStep> children = new LinkedHashSet<>();
    /// The order in which steps are added to the topology. Parents always come first.
    int order;
    /// The grace period of a windowed aggregation. Null if the step is not windowed, or inherits its parents' windows.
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

    /// Returns a copy, so that the caller can change the graph while iterating.
    List<GraphStep> children() {
        return new ArrayList<>(children);
    }

    /// Returns this step or its first ancestor that matches the predicate, or null.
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

    /// Marks this step's output as windowed, with windows that close so long after their end.
    void closesAfter(long ms) {
        closesAfterMs = ms;
    }

    /// Returns how long after their end this step's windows close, or the longest such time among its parents.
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
