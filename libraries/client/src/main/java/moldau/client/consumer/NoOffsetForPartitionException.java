package moldau.client.consumer;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import moldau.client.TopicPartition;

/// The group has committed nothing for these partitions, and `auto.offset.reset` is `none`.
public class NoOffsetForPartitionException extends InvalidOffsetException {
    private static final long serialVersionUID = 1L;

    private final HashSet<TopicPartition> partitions;

    public NoOffsetForPartitionException(TopicPartition partition) {
        this(Set.of(partition));
    }

    public NoOffsetForPartitionException(Collection<TopicPartition> partitions) {
        super("No offset is committed for " + partitions + " and auto.offset.reset is none. Set it"
                + " to earliest or latest, or commit an offset with kafka-consumer-groups.sh.");
        this.partitions = new HashSet<>(partitions);
    }

    @Override
    public Set<TopicPartition> partitions() {
        return partitions == null ? Set.of() : Collections.unmodifiableSet(partitions);
    }
}
