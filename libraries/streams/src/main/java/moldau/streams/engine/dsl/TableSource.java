package moldau.streams.engine.dsl;

import java.util.List;
import moldau.streams.engine.topology.TopologyDraft;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.kstream.Consumed;

/// Reads a topic as a table.
final class TableSource implements GraphStep.Part {
    private final String source;
    private final String worker;
    private final String topic;
    private final Consumed<?, ?> consumed;
    private final SourceRows<?, ?> rows;
    private final boolean isGlobal;
    private boolean reusesTopic;

    /// @param source name of the node that reads
    /// @param worker name of the node that keeps the rows
    TableSource(
            String source, String worker, String topic, Consumed<?, ?> consumed,
            SourceRows<?, ?> rows, boolean isGlobal) {
        this.source = source;
        this.worker = worker;
        this.topic = topic;
        this.consumed = consumed;
        this.rows = rows;
        this.isGlobal = isGlobal;
    }

    GraphStep step() {
        return new GraphStep(worker, this);
    }

    /// Uses the source topic as the store's changelog.
    void reuseTopic() {
        reusesTopic = true;
    }

    @Override
    public void write(TopologyDraft blueprint, List<String> parents) {
        TopologyNode.Source reader = new TopologyNode.Source(
                source, List.of(topic), null, StreamSource.reading(consumed));
        TopologyNode.Worker keeper = new TopologyNode.Worker(worker, rows, List.of(source));
        if (isGlobal) {
            blueprint.addGlobalTable(rows.store(), reader, keeper);
            return;
        }
        if (reusesTopic && rows.isStored()) {
            rows.store().withLoggingDisabled();
            blueprint.sourceTopicAsChangelog(rows.store().name(), topic);
        }
        blueprint.add(reader).add(keeper);
    }
}
