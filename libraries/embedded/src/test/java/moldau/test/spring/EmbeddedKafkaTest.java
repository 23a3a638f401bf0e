package moldau.test.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.utils.KafkaTestUtils;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/// Tests as Spring's users write them: only the annotation is ours.
class EmbeddedKafkaTest {
    @Configuration(proxyBeanMethods = false)
    @EnableKafka
    static class Shop {
        final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

        @Bean
        ConcurrentKafkaListenerContainerFactory<Integer, String> kafkaListenerContainerFactory(
                @Value("${spring.kafka.bootstrap-servers}") String address) {
            var factory = new ConcurrentKafkaListenerContainerFactory<Integer, String>();
            factory.setConsumerFactory(new DefaultKafkaConsumerFactory<>(KafkaTestUtils.consumerProps(address, "shop",
                    false)));
            return factory;
        }

        @KafkaListener(topics = "${topic}")
        void hear(String order) {
            heard.add(order);
        }
    }

    @EmbeddedKafka
    private static final class Wishing {}

    @Test
    void aContextThatFailsEndsItsBroker() {
        try (var context = new GenericApplicationContext()) {
            context.registerBean(String.class, () -> {
                throw new IllegalStateException("a mistake of the program");
            });
            new EmbeddedBrokerCustomizers().createContextCustomizer(Wishing.class, List.of())
                    .customizeContext(context, null);
            var broker = (EmbeddedMoldauBroker) ((RootBeanDefinition) context
                    .getBeanDefinition(EmbeddedKafkaBroker.BEAN_NAME)).getInstanceSupplier().get();
            broker.cluster();
            assertThrows(BeanCreationException.class, context::refresh);
            assertThrows(IllegalStateException.class, broker::cluster);
        }
    }

    @Nested
    @SpringJUnitConfig(Shop.class)
    @DirtiesContext
    @TestPropertySource(properties = "topic=orders")
    @EmbeddedKafka(topics = "${topic}", partitions = 3)
    class WithAContext {
        @Test
        void aListenerHears(@Autowired EmbeddedKafkaBroker broker, @Autowired Shop shop) throws Exception {
            assertEquals(Set.of("orders"), broker.getTopics());
            try (var producer = new KafkaProducer<Integer, String>(KafkaTestUtils.producerProps(broker))) {
                assertEquals(3, producer.partitionsFor("orders").size());
                producer.send(new ProducerRecord<>("orders", "one"));
            }
            assertEquals("one", shop.heard.poll(60, TimeUnit.SECONDS));
        }
    }

    @Nested
    @EmbeddedKafka(topics = "orders", brokerProperties = {"num.partitions=4", "listeners=PLAINTEXT://localhost:0"})
    class Without {
        @Test
        void springsHelpersWork(EmbeddedKafkaBroker broker) throws Exception {
            assertEquals(broker.getBrokersAsString(), System.getProperty("spring.embedded.kafka.brokers"));
            broker.addTopics("more");
            Map<String, Exception> failures = broker.addTopicsWithResults("no spaces");
            assertInstanceOf(InvalidTopicException.class, failures.get("no spaces").getCause());
            try (var producer = new KafkaProducer<Integer, String>(KafkaTestUtils.producerProps(broker));
                    var consumer = new KafkaConsumer<Integer,
                            String>(KafkaTestUtils.consumerProps(broker, "g", false))) {
                assertThrows(IllegalStateException.class, () -> broker.consumeFromAnEmbeddedTopic(consumer, "other"));
                assertEquals(4, producer.partitionsFor("made-by-use").size());
                producer.send(new ProducerRecord<>("more", "before")).get();
                broker.consumeFromAnEmbeddedTopic(consumer, true, "more");
                producer.send(new ProducerRecord<>("more", "after")).get();
                assertEquals("after", KafkaTestUtils.getSingleRecord(consumer, "more").value());
            }
        }
    }
}
