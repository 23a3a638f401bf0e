package moldau.trials.clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/// What tests of a program do with the mocks of Apache Kafka's client. Its twin has other imports and has to see the
/// same.
public final class Mocked implements BiFunction<String, String, List<String>> {
    private final List<String> seen = new ArrayList<>();
    private String topic;

    @Override
    public List<String> apply(String address, String topic) {
        this.topic = topic;
        try {
            produce();
            transact();
            consume();
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException(e);
        }
        return seen;
    }

    private void say(Object... parts) {
        var line = new StringBuilder();
        for (Object each : parts) line.append(line.isEmpty() ? "" : " ").append(each);
        seen.add(line.toString().replace(topic, "TOPIC"));
    }

    private void attempt(String what, Runnable step) {
        try {
            step.run();
            say(what, "went well");
        } catch (KafkaException | IllegalStateException e) {
            say(what, e.getClass().getSimpleName());
        }
    }

    private void produce() throws InterruptedException, ExecutionException {
        var producer = new MockProducer<>(false, null, new StringSerializer(), new StringSerializer());
        Future<RecordMetadata> first = producer.send(new ProducerRecord<>(topic, "a", "1"),
                (metadata, why) -> say("told", metadata.offset(), why));
        Future<RecordMetadata> second = producer.send(new ProducerRecord<>(topic, "b", "2"));
        say(first.isDone(), producer.flushed(), producer.history().size());
        say(producer.completeNext(), first.get().offset(), first.get().partition(), second.isDone());
        say(producer.errorNext(new IllegalArgumentException("no")), producer.completeNext());
        try {
            second.get();
        } catch (ExecutionException e) {
            say("failed", e.getCause().getMessage());
        }
        producer.clear();
        producer.sendException = new IllegalStateException("full");
        attempt("send", () -> producer.send(new ProducerRecord<>(topic, "c")));
        producer.close();
        say(producer.closed(), producer.history());
    }

    private void transact() {
        var producer = new MockProducer<>(true, null, new StringSerializer(), new StringSerializer());
        attempt("begin", producer::beginTransaction);
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, "a", "1"));
        producer.sendOffsetsToTransaction(Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(5)),
                new ConsumerGroupMetadata("group", 1, "member", Optional.empty()));
        say(producer.history().size(), producer.uncommittedRecords().size(), producer.sentOffsets());
        producer.commitTransaction();
        say(producer.history().size(), producer.commitCount(), producer.transactionCommitted(),
                producer.consumerGroupOffsetsHistory().size());
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, "b", "2"));
        producer.abortTransaction();
        say(producer.history().size(), producer.transactionAborted(), producer.transactionInFlight());
        producer.fenceProducer();
        attempt("begin", producer::beginTransaction);
        attempt("send", () -> producer.send(new ProducerRecord<>(topic, "c", "3")));
    }

    private void consume() {
        var partition = new TopicPartition(topic, 0);
        var other = new TopicPartition(topic, 1);
        var consumer = new MockConsumer<String, String>("earliest");
        consumer.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                say("revoked", partitions);
            }

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                say("assigned", partitions);
            }
        });
        consumer.rebalance(List.of(partition));
        consumer.updateBeginningOffsets(Map.of(partition, 0L, other, 0L));
        attempt("add", () -> consumer.addRecord(new ConsumerRecord<>(topic, 1, 0, "x", "y")));
        for (int i = 0; i < 3; i++) consumer.addRecord(new ConsumerRecord<>(topic, 0, i, "key", "value " + i));
        consumer.setMaxPollRecords(2);
        for (var each : consumer.poll(Duration.ZERO)) say(each.offset(), each.value());
        say(consumer.position(partition), consumer.poll(Duration.ZERO).count(), consumer.poll(Duration.ZERO).isEmpty());
        consumer.commitSync();
        say(consumer.committed(Set.of(partition)).get(partition).offset(), consumer.committed(Set.of(other)));
        consumer.seekToBeginning(List.of(partition));
        say(consumer.poll(Duration.ZERO).count());
        consumer.setPollException(new KafkaException("no"));
        attempt("poll", () -> consumer.poll(Duration.ZERO));
        consumer.wakeup();
        attempt("poll", () -> consumer.poll(Duration.ZERO));
        consumer.schedulePollTask(() -> consumer.rebalance(List.of(other)));
        say(consumer.poll(Duration.ZERO).count(), consumer.assignment());
        consumer.close();
        attempt("poll", () -> consumer.poll(Duration.ZERO));
        say(consumer.closed());
    }
}
