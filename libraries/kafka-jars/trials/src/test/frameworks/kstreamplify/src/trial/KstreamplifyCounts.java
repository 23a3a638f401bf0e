package trial;

import com.michelin.kstreamplify.context.KafkaStreamsExecutionContext;
import com.michelin.kstreamplify.initializer.KafkaStreamsInitializer;
import com.michelin.kstreamplify.initializer.KafkaStreamsStarter;
import com.michelin.kstreamplify.services.ProbeService;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.QueryableStoreTypes;

/// Fails at its last record. Kstreamplify then calls `System.exit` in its state listener, and `close()` in its hook.
public class KstreamplifyCounts extends KafkaStreamsInitializer {
    private final String[] arguments;

    KstreamplifyCounts(String[] arguments) {
        this.arguments = arguments;
    }

    public static void main(String[] arguments) {
        var application = new KstreamplifyCounts(arguments);
        application.init(application.new Counting());
    }

    @Override
    protected void initProperties() {
        serverPort = 1;
        kafkaProperties = new Properties();
        kafkaProperties.putAll(Map.of("application.id", "kstreamplify", "bootstrap.servers", arguments[0],
                "state.dir", arguments[1], "statestore.cache.max.bytes", "0"));
        KafkaStreamsExecutionContext.registerProperties(kafkaProperties);
    }

    /// Asks the probe directly, because Kstreamplify's server would listen on all interfaces.
    @Override
    protected void initHttpServer() {
        System.out.println("Readiness at the start: " + ProbeService.readinessProbe(this).getStatus());
    }

    private void counted(String word) {
        if (!word.equals("end")) return;
        var asked = StoreQueryParameters.fromNameAndType("counts", QueryableStoreTypes.keyValueStore());
        System.out.println("Result: " + getKafkaStreams().store(asked).get("a") + " with readiness "
                + ProbeService.readinessProbe(this).getStatus());
        throw new IllegalStateException("planned");
    }

    private final class Counting extends KafkaStreamsStarter {
        @Override
        public void topology(StreamsBuilder builder) {
            builder.stream("words", Consumed.with(Serdes.String(), Serdes.String())).groupByKey()
                    .count(Materialized.as("counts")).toStream().foreach((word, count) -> counted(word));
        }

        @Override
        public String dlqTopic() {
            return "";
        }
    }
}
