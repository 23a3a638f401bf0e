package moldau.streams.engine.run;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.Admin;
import moldau.client.Groups;
import moldau.client.TopicPartition;
import moldau.client.consumer.NoOffsetForPartitionException;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.streams.AutoOffsetReset;
import moldau.streams.engine.clients.TaskConsumer;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.errors.StreamsException;

/// Puts the consumer where a task is to begin: where the group has got to, else where its source says. It is always
/// said, for the consumer may have read on for a task that was dropped since.
final class InputStart {
    private final Application application;
    private final TaskConsumer consumer;

    InputStart(Application application, TaskConsumer consumer) {
        this.application = application;
        this.consumer = consumer;
    }

    /// @return what the group has committed of the inputs
    Map<TopicPartition, OffsetAndMetadata> seek(
            SubTopology sub, Set<TopicPartition> inputs, Map<TopicPartition, Groups.Committed> committed) {
        Map<TopicPartition, OffsetAndMetadata> resumed = new HashMap<>();
        // Records that came before the task runs would be dropped, and the consumer would read on behind them.
        consumer.pause(inputs);
        for (TopicPartition input : inputs) {
            // What waits between sub-topologies has been read from an input already, so none of it may be skipped.
            AutoOffsetReset own = sub.repartitionTopics().containsKey(input.topic())
                    ? AutoOffsetReset.earliest() : sub.sources().get(input.topic()).reading().reset();
            AutoOffsetReset usual = application.clients().reset();
            Groups.Committed at = committed.get(input);
            // The consumer mends an offset that is not in the log by the usual policy only.
            if (at != null && (own == null || own.equals(usual) || isInLog(input, at.offset()))) {
                resumed.put(input, new OffsetAndMetadata(at.offset(), at.metadata()));
                consumer.seek(input, at.offset());
            } else {
                reset(input, own == null ? usual : own);
            }
        }
        return resumed;
    }

    private boolean isInLog(TopicPartition input, long offset) {
        List<TopicPartition> one = List.of(input);
        return offset >= application.admin().offsets(one, Admin.EARLIEST).get(input)
                && offset <= application.admin().offsets(one, Admin.LATEST).get(input);
    }

    private void reset(TopicPartition input, AutoOffsetReset policy) {
        switch (policy.strategy()) {
            case "earliest" -> {
                consumer.seekToBeginning(input);
                return;
            }
            case "latest" -> consumer.seekToEnd(input);
            case "by_duration" -> consumer.seekToTime(input, Math.max(0,
                    application.hooks().wallMs().getAsLong() - policy.duration().orElseThrow().toMillis()));
            default -> throw new StreamsException("The application has no committed offset in " + input
                    + ", and its reset policy is none. Set auto.offset.reset or the source's own policy to earliest or"
                    + " latest, or commit an offset with moldau group reset.",
                    new NoOffsetForPartitionException(input));
        }
        // The end is looked up now, so that what is written while the stores are filled is not skipped.
        consumer.position(input);
    }
}
