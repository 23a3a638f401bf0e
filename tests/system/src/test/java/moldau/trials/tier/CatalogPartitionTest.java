package moldau.trials.tier;

import moldau.log.tier.TieredId;
import moldau.wire.Uuid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.server.log.remote.metadata.storage.RemoteLogMetadataTopicPartitioner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Brokers of both makes look for a partition's segments in the same partition of `__remote_log_metadata`.
@Tag("long")
class CatalogPartitionTest {
    @Test
    void itIsTheOneThatApacheKafkaChooses() {
        var chance = new java.util.Random(1);
        for (int i = 0; i < 500; i++) {
            var id = new Uuid(chance.nextLong(), chance.nextLong());
            var theirs = new TopicIdPartition(new org.apache.kafka.common.Uuid(id.high(), id.low()), i, "orders");
            assertEquals(new RemoteLogMetadataTopicPartitioner(50).metadataPartition(theirs),
                    new TieredId("orders", id, i).metadataPartition(50));
        }
    }
}
