package moldau.client.engine.consumer;

import java.util.ArrayList;
import java.util.List;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.ConsumerContext;
import moldau.client.net.Leaders;
import moldau.client.net.Links;
import moldau.wire.Errors;

/// Asks the cluster for the partitions of a topic, on the consumer's thread.
public record PartitionLookup(ConsumerContext context) {
    /// As [moldau.client.Consumer#partitions].
    public List<TopicPartition> of(String topic) {
        Links links = context.links();
        long deadlineMs = links.nowMs() + links.timeoutMs();
        while (true) {
            links.await(context.leaders().refresh(List.of(topic)), deadlineMs);
            Leaders.Topic known = context.leaders().topic(topic);
            short error = known == null ? Errors.UNKNOWN_TOPIC_OR_PARTITION : known.error();
            if (error == Errors.NONE) {
                var all = new ArrayList<TopicPartition>();
                for (int i = 0; i < known.partitions(); i++) all.add(new TopicPartition(topic, i));
                return all;
            }
            // A topic that is being created has no leaders yet, so that error is retried. An unknown topic is not.
            boolean again = error == Errors.LEADER_NOT_AVAILABLE && links.nowMs() < deadlineMs;
            if (!again) throw new Refused(error, "topic " + topic, null);
            context.inbox().await(context.backoffMs());
        }
    }
}
