package moldau.streams.engine.dsl;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import moldau.client.common.serialization.Serde;

/// The `merge.repartition.topics` optimization. It replaces all repartitions downstream of a key-changing operator with
/// a single one directly after that operator. The steps that were in between move after the new repartition.
final class MergedRepartitions {
    private final Graph graph;
    /// Steps that change keys, with the repartitions that only they make necessary.
    private final Map<GraphStep, Set<GraphStep>> below = new LinkedHashMap<>();

    MergedRepartitions(Graph graph) {
        this.graph = graph;
    }

    void merge() {
        for (GraphStep step : graph.steps()) {
            if (step.effect == GraphStep.Effect.NEW_KEYS) {
                below.put(step, new LinkedHashSet<>());
            } else if (step.part instanceof Repartition repartition && repartition.mergeable()) {
                GraphStep changer = changerAbove(step);
                if (changer != null) {
                    below.get(changer).add(step);
                }
            }
        }
        moveToMerges();
        below.forEach(this::replace);
    }

    /// Returns the upstream key-changing step that requires this repartition. Returns null if a step in between changes
    /// the values, because the repartition cannot move above such a step.
    private static GraphStep changerAbove(GraphStep repartition) {
        GraphStep found = repartition.upwards(step -> step.effect == GraphStep.Effect.NEW_KEYS
                || step.effect == GraphStep.Effect.NEW_VALUES);
        return found != null && found.effect == GraphStep.Effect.NEW_KEYS ? found : null;
    }

    /// Places the shared repartition of merged streams after the merge.
    private void moveToMerges() {
        Map<GraphStep, Set<GraphStep>> changersOf = new LinkedHashMap<>();
        for (GraphStep merge : graph.steps()) {
            if (merge.effect != GraphStep.Effect.MERGE) {
                continue;
            }
            Set<GraphStep> changers = new LinkedHashSet<>();
            below.forEach((changer, repartitions) -> {
                boolean allThere = repartitions.stream().allMatch(
                        each -> each.upwards(step -> step.parents().contains(merge)) != null);
                if (allThere
                        && merge.upwards(step -> step.parents().contains(changer)) != null) {
                    changers.add(changer);
                }
            });
            changersOf.put(merge, changers);
        }
        changersOf.forEach((merge, changers) -> {
            Set<GraphStep> repartitions = new LinkedHashSet<>();
            changers.forEach(changer -> repartitions.addAll(below.get(changer)));
            below.put(merge, repartitions);
        });
        changersOf.values().forEach(changers -> changers.forEach(below::remove));
    }

    private void replace(GraphStep changer, Set<GraphStep> repartitions) {
        if (repartitions.isEmpty()) {
            return;
        }
        GraphStep single = single(repartitions);
        single.order = changer.order;
        for (GraphStep replaced : repartitions) {
            GraphStep first = replaced.upwards(step -> step.parents().contains(changer));
            // Several repartitions can descend from the same child step, which is moved only once.
            if (first != null) {
                single.addChild(first);
                changer.removeChild(first);
            }
            for (GraphStep parent : Set.copyOf(replaced.parents())) {
                replaced.children().forEach(parent::addChild);
            }
            Set.copyOf(replaced.parents()).forEach(parent -> parent.removeChild(replaced));
            replaced.children().forEach(replaced::removeChild);
            graph.replaceSource(replaced.name, single.name);
        }
        changer.addChild(single);
    }

    @SuppressWarnings("unchecked")
    private GraphStep single(Set<GraphStep> repartitions) {
        Serde<Object> keySerde = null;
        Serde<Object> valueSerde = null;
        String topic = null;
        for (GraphStep step : repartitions) {
            Repartition each = (Repartition) step.part;
            topic = topic == null ? each.topic() : topic;
            keySerde = keySerde == null ? (Serde<Object>) each.keySerde() : keySerde;
            valueSerde = valueSerde == null ? (Serde<Object>) each.valueSerde() : valueSerde;
        }
        return Repartition.of(graph.names, topic, keySerde, valueSerde).step();
    }
}
