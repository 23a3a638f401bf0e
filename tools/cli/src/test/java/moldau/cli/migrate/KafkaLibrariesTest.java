package moldau.cli.migrate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class KafkaLibrariesTest {
    @Test
    void importsOfLibrariesForKafkaAreFoundAndNoOthers() {
        assertEquals(List.of(new Rewritten.Left(2, "io.confluent.kafka.streams.serdes.avro.GenericAvroSerde"),
                new Rewritten.Left(5, "org.springframework.kafka.core"), new Rewritten.Left(6, "reactor.kafka.Sender")),
                KafkaLibraries.in("""
                        import org.apache.kafka.streams.StreamsBuilder;
                        import io.confluent.kafka.streams.serdes.avro.GenericAvroSerde;
                        import org.springframework.context.ApplicationContext;
                        import com.example.kafka.Orders;
                        import org.springframework.kafka.core.*;
                        import reactor.kafka.Sender;
                        // import io.confluent.Gone;
                        """));
    }
}
