package moldau.client.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.TopicPartition;
import moldau.client.engine.consumer.PlainConsumer;
import org.junit.jupiter.api.Test;

class TakenTest {
    @Test
    void aPartitionThatLostItsPositionDuringThePollHasNoNextOffset() {
        var kept = new TopicPartition("orders", 0);
        var recreated = new TopicPartition("clicks", 0);
        var engine = PlainConsumer.open(
                new Universe(1, Weather.CALM).host("consumer").boot(1), Map.of("bootstrap.servers", "broker:9092"));
        engine.assign(List.of(kept, recreated));
        var taken = new Taken<String, String>();
        taken.accept(kept, new ConsumerRecord<>("orders", 0, 4, "key", "value"));
        taken.accept(recreated, new ConsumerRecord<>("clicks", 0, 7, "key", "value"));
        engine.seek(kept, 5);
        engine.seekToBeginning(List.of(recreated));

        ConsumerRecords<String, String> records = taken.records(engine);

        assertEquals(2, records.count());
        assertEquals(Map.of(kept, new OffsetAndMetadata(5)), records.nextOffsets());
    }

    @Test
    void partitionsComeInTheOrderOfTheRecords() {
        var polled = new LinkedHashMap<TopicPartition, List<ConsumerRecord<String, String>>>();
        for (int i = 20; i > 0; i--) {
            polled.put(new TopicPartition("t", i), List.of(new ConsumerRecord<>("t", i, 0, "k", "v")));
        }

        assertEquals(List.copyOf(polled.keySet()), List.copyOf(new ConsumerRecords<>(polled, Map.of()).partitions()));
    }
}
