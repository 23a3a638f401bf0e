package trial;

import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.QueryableStoreTypes;

/// Quarkus waits for the input topic, and then starts and closes the instance.
@QuarkusMain
public class QuarkusCounts implements QuarkusApplication {
    @Inject
    KafkaStreams streams;

    @Produces
    static Topology topology() {
        var builder = new StreamsBuilder();
        builder.stream("words", Consumed.with(Serdes.String(), Serdes.String())).groupByKey()
                .count(Materialized.as("counts"));
        return builder.build();
    }

    @Override
    public int run(String... arguments) throws InterruptedException {
        while (streams.state() != KafkaStreams.State.RUNNING) Thread.sleep(100);
        var counts = streams.store(StoreQueryParameters.fromNameAndType("counts", QueryableStoreTypes.keyValueStore()));
        while (counts.get("end") == null) Thread.sleep(100);
        System.out.println("Result: " + counts.get("a"));
        return 0;
    }
}
