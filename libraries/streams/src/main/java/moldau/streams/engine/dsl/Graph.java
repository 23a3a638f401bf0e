package moldau.streams.engine.dsl;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import moldau.streams.engine.topology.BuildSettings;
import moldau.streams.engine.topology.TopologyDraft;

/// The logical graph of DSL operators, in the order in which the application called them. Until it is built, operators
/// are only added downstream of existing ones.
final class Graph {
    final Names names;
    final GraphStep root = new GraphStep("root", (_, _) -> { });
    private final Set<GraphStep> steps = new LinkedHashSet<>();
    private final Set<GraphStep> written = new HashSet<>();
    private final List<Set<String>> copartitions = new ArrayList<>();
    private final TopologyDraft draft;
    private final Consumer<Supplier<?>> supplierCheck;
    private int nextOrder;

    Graph(TopologyDraft draft, Consumer<Supplier<?>> supplierCheck) {
        this.draft = draft;
        this.supplierCheck = supplierCheck;
        this.names = new Names(draft.settings().hasFormerNames(), draft.formerNames());
    }

    BuildSettings settings() {
        return draft.settings();
    }

    /// Rejects a processor supplier that does not return a new processor on each call.
    void checkSupplier(Supplier<?> supplier) {
        supplierCheck.accept(supplier);
    }

    /// Adds an operator as a child of the operator that feeds it.
    GraphStep add(GraphStep parent, GraphStep step) {
        return add(List.of(parent), step);
    }

    GraphStep add(Collection<GraphStep> parents, GraphStep step) {
        for (GraphStep parent : parents) {
            parent.addChild(step);
            step.order = nextOrder++;
        }
        steps.add(step);
        return step;
    }

    /// Topics of these sources must have equal numbers of partitions.
    void copartition(Set<String> sources) {
        copartitions.add(new HashSet<>(sources));
    }

    /// Updates the copartition groups after one source has replaced another.
    void replaceSource(String before, String now) {
        for (Set<String> sources : copartitions) {
            if (sources.remove(before)) {
                sources.add(now);
            }
        }
    }

    /// All steps in the order in which they were added.
    Set<GraphStep> steps() {
        return steps;
    }

    /// Optimizes the graph, and adds the steps that have not been written yet to the topology.
    void build(Set<Optimization> optimizations) {
        SameSources.merge(root);
        if (optimizations.contains(Optimization.REUSE_SOURCE_TOPICS)) {
            steps.forEach(step -> {
                if (step.part instanceof TableSource source) {
                    source.reuseTopic();
                }
            });
        }
        if (optimizations.contains(Optimization.MERGE_REPARTITIONS)) {
            new MergedRepartitions(this).merge();
        }
        if (optimizations.contains(Optimization.SELF_JOINS)) {
            steps.forEach(step -> {
                if (step.part instanceof StreamJoin<?, ?, ?, ?> join) {
                    join.shareStore(step);
                }
            });
        }
        keepNullKeysWhereWanted();
        write(draft);
        copartitions.forEach(draft::copartition);
        copartitions.clear();
        draft.checkCopartitions();
        if (settings().wantsExplicitNames()) names.refuseGenerated();
        draft.checksNamesBy(names::refuseGenerated);
    }

    private void keepNullKeysWhereWanted() {
        Set<GraphStep> above = new HashSet<>();
        for (GraphStep step : steps) {
            if (step.wantsNullKeys) {
                addAllAbove(step, above);
            }
        }
        for (GraphStep step : above) {
            if (step.part instanceof Repartition repartition) {
                repartition.keepNullKeys();
            }
        }
    }

    private static void addAllAbove(GraphStep step, Set<GraphStep> above) {
        for (GraphStep parent : step.parents()) {
            if (above.add(parent)) {
                addAllAbove(parent, above);
            }
        }
    }

    private void write(TopologyDraft blueprint) {
        PriorityQueue<GraphStep> waiting = new PriorityQueue<>(Comparator.comparing(step -> step.order));
        Set<GraphStep> visited = new HashSet<>();
        waiting.add(root);
        while (!waiting.isEmpty()) {
            GraphStep step = waiting.remove();
            if (written.containsAll(step.parents()) && visited.add(step)) {
                if (written.add(step)) {
                    step.write(blueprint);
                }
                waiting.addAll(step.children());
            }
        }
    }
}
