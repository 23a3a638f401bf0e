import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import moldau.test.Moldau;
import moldau.test.spring.EmbeddedKafka;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.utils.KafkaTestUtils;

@EmbeddedKafka(topics = "orders")
class ProgramTest {
    @Test
    void springsTestRunsOnTheSwappedClient(EmbeddedKafkaBroker broker) throws Exception {
        broker.addTopics("more");
        try (var producer = new KafkaProducer<Integer, String>(KafkaTestUtils.producerProps(broker));
                var consumer = new KafkaConsumer<Integer, String>(KafkaTestUtils.consumerProps(broker, "g", false))) {
            broker.consumeFromAllEmbeddedTopics(consumer);
            producer.send(new ProducerRecord<>("more", "tea")).get();
            assertEquals("tea", KafkaTestUtils.getSingleRecord(consumer, "more").value());
        }
    }

    @Test
    void theNodeBringsNoLoggingAndNoWebServer() {
        for (String each : List.of("ch/qos/logback", "org/eclipse/jetty", "kafka/server",
                "META-INF/services/ch.qos.logback.classic.spi.Configurator")) {
            assertNull(ClassLoader.getSystemResource(each), each);
        }
        try (var node = Moldau.start();
                var admin = Admin.create(Map.<String, Object>of("bootstrap.servers", node.bootstrapServers()))) {
            var loggers = new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1");
            var refusal = assertThrows(ExecutionException.class, admin.describeConfigs(List.of(loggers)).all()::get);
            assertTrue(refusal.getMessage().contains("Logback"), refusal.getMessage());
        }
    }
}
