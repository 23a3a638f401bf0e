package moldau.swap.trials;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.slf4j.LoggerFactory;

/// Meets a refused record, deleted records, a misspelled topic and a broker that is down. It prints what is logged
/// below `org.apache.kafka`, and nothing else.
final class TroubledProgram extends AppenderBase<ILoggingEvent> {

    private static final List<String> LINES = new CopyOnWriteArrayList<>();

    @Override
    protected void append(ILoggingEvent event) {
        LINES.add(event.getLevel() + " " + event.getLoggerName() + " " + event.getFormattedMessage());
        System.out.println(LINES.getLast());
    }

    /// @param arguments the address of a broker, and one at which nobody listens
    static void main(String[] arguments) throws Exception {
        var appender = new TroubledProgram();
        appender.start();
        ((Logger) LoggerFactory.getLogger("ROOT")).detachAndStopAllAppenders();
        var kafka = (Logger) LoggerFactory.getLogger("org.apache.kafka");
        kafka.setLevel(Level.INFO);
        kafka.addAppender(appender);

        Map<String, Object> settings = Map.of("bootstrap.servers", arguments[0]);
        try (var admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("in", 1, (short) 1).configs(Map.of("max.message.bytes", "999"))))
                    .all().get();
            for (int i = 0; i < 10; i++) producer.send(new ProducerRecord<>("in", "small")).get();
            producer.send(new ProducerRecord<>("in", "large".repeat(999)));
            var in = new TopicPartition("in", 0);
            admin.alterConsumerGroupOffsets("g", Map.of(in, new OffsetAndMetadata(1))).all().get();
            admin.deleteRecords(Map.of(in, RecordsToDelete.beforeOffset(3))).all().get();
        }
        try (var consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", arguments[1] + "," + arguments[0],
                "group.id", "g", "allow.auto.create.topics", false, "auto.offset.reset", "latest"),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("in", "misspelled"));
            while (!LINES.toString().contains("out of range") || !LINES.toString().contains("Topic misspelled")) {
                consumer.poll(Duration.ofMillis(100));
            }
        }
    }
}
