package moldau.streams.engine.task;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyNode;

/// Makes the nodes of a task and connects them.
final class TaskNodes {
    private final Map<String, List<TaskStep>> children = new HashMap<>();
    private final List<TaskStep> steps = new ArrayList<>();

    TaskNodes(StreamTask task, SubTopology sub) {
        Map<String, WorkContext> contexts = new HashMap<>();
        for (TopologyNode node : sub.nodes()) {
            TaskStep step = switch (node) {
                case TopologyNode.Source _ -> null;
                case TopologyNode.Worker worker -> {
                    WorkContext context =
                            new WorkContext(worker.name(), task, sub.storesOf(worker.name()));
                    contexts.put(worker.name(), context);
                    yield new ProcessorStep(context, ProcessorStep.made(worker));
                }
                case TopologyNode.Sink sink -> new SinkStep(task, sink, sub.clusterTopic(sink));
            };
            if (step == null) continue;
            steps.add(step);
            for (String parent : node.parents()) {
                children.computeIfAbsent(parent, _ -> new ArrayList<>()).add(step);
            }
        }
        contexts.forEach((name, context) -> context.children(below(name)));
    }

    /// Processors and sinks in the order in which they were added.
    List<TaskStep> steps() {
        return steps;
    }

    List<TaskStep> below(String parent) {
        return children.getOrDefault(parent, List.of());
    }
}
