package moldau.streams.twin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.streams.Topology;
import moldau.streams.TopologyDescription;
import moldau.streams.processor.PunctuationType;
import moldau.streams.processor.TaskId;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.Record;
import moldau.streams.processor.api.RecordMetadata;

/// In which order each task of an application took its records, and where between them it was started anew. On a
/// cluster that is a matter of timing; all else follows from it.
final class TaskHistory {
    private final Map<TaskId, List<Taken>> byTask = new TreeMap<>();
    private final boolean isExactlyOnce;
    private int recordsToCrash;

    /// A record that was processed, or [#START], [#PUNCTUATION] or [#COMMIT].
    record Taken(String topic, long offset) {
        static final Taken START = new Taken("start", -1);
        /// The punctuators that were due by stream time were called.
        static final Taken PUNCTUATION = new Taken("punctuation", -1);
        /// The suppression buffers wrote their changelogs. Both libraries restore a key with its oldest time since its
        /// last tombstone, so the commits decide when the key is emitted after a restart.
        static final Taken COMMIT = new Taken("commit", -1);

        boolean isRecord() {
            return offset >= 0;
        }

        @Override
        public String toString() {
            return isRecord() ? topic + "@" + offset : topic;
        }
    }

    /// What a thread is made to fail with.
    static final class Crash extends Error {
        private static final long serialVersionUID = 1;
    }

    /// @param recordsToCrash under exactly-once, the thread that processes the record of this number fails after it;
    ///     0 for none
    TaskHistory(boolean isExactlyOnce, int recordsToCrash) {
        this.isExactlyOnce = isExactlyOnce;
        this.recordsToCrash = recordsToCrash;
    }

    /// Puts a processor below each source, after all others, which does nothing but take notes.
    void watch(Topology topology) {
        for (TopologyDescription.Subtopology sub : topology.describe().subtopologies()) {
            for (TopologyDescription.Node node : sub.nodes()) {
                if (node instanceof TopologyDescription.Source) {
                    topology.addProcessor("witness-" + node.name(), Witness::new, node.name());
                }
            }
            sub.nodes().stream().map(TopologyDescription.Node::name).filter(each -> each.contains("SUPPRESS"))
                    .findFirst().ifPresent(each -> watchCommits(topology, each));
        }
    }

    private void watchCommits(Topology topology, String parent) {
        String name = "commits-" + parent;
        topology.addProcessor(name, () -> new CommitListener(name), parent);
        topology.addStateStore(CommitWitness.builder(name), name);
    }

    /// Notes the commits of the active task. Standby tasks have the store too, but no processors.
    private final class CommitListener implements Processor<Object, Object, Void, Void> {
        private final String storeName;
        private CommitWitness store;

        CommitListener(String storeName) {
            this.storeName = storeName;
        }

        @Override
        public void init(ProcessorContext<Void, Void> context) {
            store = context.getStateStore(storeName);
            store.onCommit(() -> note(context.taskId(), Taken.COMMIT));
        }

        @Override
        public void process(Record<Object, Object> record) {
            // The witnesses below the sources note the records.
        }

        @Override
        public void close() {
            store.onCommit(() -> { });
        }
    }

    private final class Witness implements Processor<Object, Object, Void, Void> {
        private ProcessorContext<Void, Void> context;

        @Override
        public void init(ProcessorContext<Void, Void> given) {
            context = given;
            note(context.taskId(), Taken.START);
            context.schedule(Duration.ofMillis(1), PunctuationType.STREAM_TIME,
                    _ -> note(context.taskId(), Taken.PUNCTUATION));
        }

        @Override
        public void process(Record<Object, Object> record) {
            RecordMetadata origin = context.recordMetadata().orElseThrow();
            note(context.taskId(), new Taken(origin.topic(), origin.offset()));
        }
    }

    private synchronized void note(TaskId task, Taken taken) {
        List<Taken> its = byTask.computeIfAbsent(task, _ -> new ArrayList<>());
        // A record comes again if its transaction was aborted, and then the first time has not happened.
        if (isExactlyOnce && taken.isRecord()) its.remove(taken);
        if (taken.isRecord() || its.isEmpty() || its.getLast() != taken) its.add(taken);
        if (isExactlyOnce && taken.isRecord() && --recordsToCrash == 0) throw new Crash();
    }

    /// Whether a task has processed a record twice, and both times count.
    synchronized boolean hasRepeats() {
        return byTask.values().stream().map(its -> its.stream().filter(Taken::isRecord).toList())
                .anyMatch(records -> Set.copyOf(records).size() < records.size());
    }

    synchronized Map<TaskId, List<Taken>> byTask() {
        Map<TaskId, List<Taken>> copy = new TreeMap<>();
        byTask.forEach((task, its) -> copy.put(task, List.copyOf(its)));
        return copy;
    }
}
