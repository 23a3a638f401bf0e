import moldau.client.TopicPartition;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;

/// Pays four orders exactly once. The second transaction is aborted, and the last stays open. It takes an address.
void main(String[] arguments) {
    Map<String, Object> settings =
            Map.of("bootstrap.servers", arguments[0], "transactional.id", "payer", "transaction.timeout.ms", 900_000);
    var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    producer.initTransactions();
    pay(producer, 1);
    producer.commitTransaction();
    pay(producer, 2);
    producer.abortTransaction();
    pay(producer, 3);
    producer.commitTransaction();
    pay(producer, 4);
    // Closing the producer would abort the transaction.
    Runtime.getRuntime().halt(0);
}

@SuppressWarnings("deprecation")
void pay(KafkaProducer<String, String> producer, int order) {
    producer.beginTransaction();
    producer.send(new ProducerRecord<>("payments", Integer.toString(order)));
    producer.sendOffsetsToTransaction(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(order)),
            new ConsumerGroupMetadata("payer"));
    producer.flush();
}
