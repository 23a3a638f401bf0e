package moldau.streams.engine.run;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.client.consumer.InvalidOffsetException;
import moldau.client.consumer.LogTruncationException;
import moldau.client.consumer.NoOffsetForPartitionException;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.admin.Committed;
import moldau.streams.AutoOffsetReset;
import moldau.streams.engine.clients.TaskConsumer;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.errors.StreamsException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Seeks the consumer to where a task starts reading: the committed offset, or else the position given by its source's
/// reset policy. An opening task always seeks, because the consumer may have advanced for a task that was dropped.
final class InputStart {
    private static final Logger LOG = LoggerFactory.getLogger(InputStart.class);

    private final Application application;
    private final TaskConsumer consumer;

    InputStart(Application application, TaskConsumer consumer) {
        this.application = application;
        this.consumer = consumer;
    }

    /// @return the committed offsets of those inputs that have one
    Map<TopicPartition, OffsetAndMetadata> seek(
            TopologyPlan plan, Set<TopicPartition> inputs, Map<TopicPartition, Committed> committed) {
        Map<TopicPartition, OffsetAndMetadata> resumed = new HashMap<>();
        // Pause the inputs, because records polled before the task runs would be dropped and never fetched again.
        consumer.pause(inputs);
        for (TopicPartition input : inputs) {
            Committed at = committed.get(input);
            if (at != null) {
                Optional<Integer> epoch = Optional.of(at.leaderEpoch()).filter(each -> each >= 0);
                resumed.put(input, new OffsetAndMetadata(at.offset(), epoch, at.metadata()));
                consumer.seek(input, resumed.get(input));
                continue;
            }
            AutoOffsetReset policy = policy(plan, input);
            reset(input, policy, new NoOffsetForPartitionException(input));
            // Resolve the position now, so that records produced during restoration are not skipped.
            if (!policy.equals(AutoOffsetReset.earliest())) consumer.position(input);
        }
        return resumed;
    }

    /// Resets the inputs whose offsets are invalid. The consumer cannot do that itself if the sources have different
    /// reset policies.
    ///
    /// @throws StreamsException if the policy of one of them is none
    void recover(TopologyPlan plan, InvalidOffsetException invalid) {
        for (TopicPartition input : invalid.partitions()) {
            if (!consumer.assignment().contains(input)) continue;
            AutoOffsetReset policy = policy(plan, input);
            OffsetAndMetadata divergence =
                    invalid instanceof LogTruncationException cut ? cut.divergentOffsets().get(input) : null;
            if (policy.equals(AutoOffsetReset.none())) {
                reset(input, policy, invalid);
            } else if (divergence != null) {
                LOG.warn("The log of {} was truncated, so it is read again from offset {}", input, divergence.offset());
                consumer.seek(input, divergence.offset());
            } else if (invalid instanceof NoOffsetForPartitionException) {
                // Every input was given a position, so the topic was created again and all its records are new.
                consumer.seekToBeginning(input);
            } else {
                LOG.warn("The position in {} is out of range, and is reset by the policy {}", input, policy.strategy());
                reset(input, policy, invalid);
            }
        }
    }

    private AutoOffsetReset policy(TopologyPlan plan, TopicPartition input) {
        for (SubTopology sub : plan.subTopologies()) {
            AutoOffsetReset own = sub.resetPolicy(input.topic());
            if (own != null) return own;
        }
        return application.clients().reset();
    }

    private void reset(TopicPartition input, AutoOffsetReset policy, InvalidOffsetException why) {
        switch (policy.strategy()) {
            case "earliest" -> consumer.seekToBeginning(input);
            case "latest" -> consumer.seekToEnd(input);
            case "by_duration" -> consumer.seekToTime(input, Math.max(0,
                    application.hooks().wallMs().getAsLong() - policy.duration().orElseThrow().toMillis()));
            default -> throw new StreamsException("The application has no valid offset in " + input
                    + ", and its reset policy is none. Set auto.offset.reset or the source's own policy to earliest or"
                    + " latest, or commit an offset with moldau group reset.", why);
        }
    }
}
