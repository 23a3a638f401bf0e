package moldau.streams.engine.run;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.errors.TimeoutException;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.streams.errors.StreamsException;
import moldau.wire.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the topics that an application has for itself, and checks those that are there.
final class InternalTopicSetup {
    private static final Logger LOG = LoggerFactory.getLogger(InternalTopicSetup.class);

    private final ClusterAdmin admin;
    private final short replication;
    private final Map<String, String> overrides;

    /// @param replication `replication.factor`
    /// @param overrides settings of the program for all of them: `topic.*`
    InternalTopicSetup(ClusterAdmin admin, int replication, Map<String, String> overrides) {
        this.admin = admin;
        this.replication = (short) replication;
        this.overrides = overrides;
    }

    /// Returns when all are there.
    ///
    /// @throws StreamsException if one has another number of partitions, or cannot be made
    void prepare(List<TaskLayout.Made> wanted) {
        Map<String, Integer> known = partitions();
        for (TaskLayout.Made each : wanted) {
            Integer count = known.get(each.name());
            if (count == null) make(each);
            else if (count != each.partitions()) throw differs(each, count);
        }
    }

    /// Partitions of all topics by name.
    Map<String, Integer> partitions() {
        Map<String, Integer> counts = new TreeMap<>();
        for (var each : admin.topics().list()) {
            if (each.errorCode() == Errors.NONE) counts.put(each.name(), each.partitions().size());
        }
        return counts;
    }

    short replication() {
        return replication;
    }

    Map<String, String> settings(TaskLayout.Made topic) {
        return topic.settings(overrides);
    }

    private void make(TaskLayout.Made topic) {
        Map<String, String> settings = settings(topic);
        try {
            admin.topics().create(new TopicSpec(
                    topic.name(), topic.partitions(), replication, settings), false);
            LOG.info("Created topic {} with {} partitions and {}", topic.name(), topic.partitions(), settings);
        } catch (Refused refused) {
            if (refused.code() == Errors.TOPIC_ALREADY_EXISTS) {
                var made = admin.topics().find(topic.name());
                if (made != null && made.partitions().size() != topic.partitions()) {
                    throw differs(topic, made.partitions().size());
                }
                return;
            }
            throw new StreamsException("The application needs topic " + topic.name()
                    + ", but the cluster refused to create it: " + refused.words()
                    + (refused.code() == Errors.INVALID_REPLICATION_FACTOR
                            ? " Set replication.factor to at most the number of brokers."
                            : " Create it manually with " + topic.partitions() + " partitions and " + settings
                                    + ", or allow the application's user to create topics."),
                    refused);
        } catch (Unreachable silent) {
            throw new TimeoutException("Topic " + topic.name() + " could not be created in time", silent);
        }
    }

    private static StreamsException differs(TaskLayout.Made topic, int count) {
        return new StreamsException("Topic " + topic.name() + " has " + count + " partitions, but the application"
                + " needs " + topic.partitions() + ": its topology or the partitions of an input topic have changed."
                + " Undo the change, or reset the application: stop all instances, run moldau stream reset with the"
                + " application.id, and call KafkaStreams.cleanUp() before start().");
    }
}
