package trial;

import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.stream.binder.kafka.streams.InteractiveQueryService;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.config.StreamsBuilderFactoryBean;

/// Two functions, and so two instances of Streams, of which one has the store that is asked for.
@SpringBootApplication
public class SpringCounts {
    @Bean
    Consumer<KStream<String, String>> count() {
        return words -> words.groupByKey().count(Materialized.as("counts"));
    }

    @Bean
    Function<KStream<String, String>, KStream<String, String>> shout() {
        return words -> words.mapValues(word -> word + "!");
    }

    public static void main(String[] arguments) throws InterruptedException {
        String binder = "--spring.cloud.stream.kafka.streams.binder.";
        try (var spring = SpringApplication.run(SpringCounts.class, "--spring.cloud.function.definition=count;shout",
                "--spring.cloud.stream.bindings.count-in-0.destination=words",
                "--spring.cloud.stream.bindings.shout-in-0.destination=words",
                binder + "brokers=" + arguments[0], "--spring.kafka.bootstrap-servers=" + arguments[0],
                binder + "configuration.state.dir=" + arguments[1],
                binder + "configuration.application.server=127.0.0.1:1",
                binder + "functions.count.application-id=spring-count",
                binder + "functions.shout.application-id=spring-shout",
                binder + "state-store-retry.max-attempts=100")) {
            for (var each : spring.getBeansOfType(StreamsBuilderFactoryBean.class).values()) {
                while (each.getKafkaStreams().state() != KafkaStreams.State.RUNNING) Thread.sleep(100);
            }
            var queries = spring.getBean(InteractiveQueryService.class);
            var counts = queries.getQueryableStore("counts", QueryableStoreTypes.<String, Long>keyValueStore());
            while (counts.get("end") == null) Thread.sleep(100);
            System.out.println("Result: " + counts.get("a") + " on "
                    + queries.getHostInfo("counts", "a", new StringSerializer()).host() + " of "
                    + queries.getAllHostsInfo("counts").size());
        }
    }
}
