package moldau.client.engine.consumer;

import java.util.function.BiConsumer;
import moldau.client.TopicPartition;

/// Takes the records of a poll, and also wants to know where the position has moved without any record, past
/// transaction markers or aborted records. Such a move ends the poll as a record does.
public interface PositionTaker extends BiConsumer<TopicPartition, Object> {
    void advanced(TopicPartition partition);

    boolean hasAdvanced();
}
