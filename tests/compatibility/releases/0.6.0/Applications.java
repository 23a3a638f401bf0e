import moldau.client.common.serialization.StringDeserializer;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.consumer.AcknowledgeType;
import moldau.client.consumer.KafkaShareConsumer;
import moldau.client.parallel.ParallelConsumer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;

/// The libraries' part of the recipe: `store ADDRESS OTHER_ADDRESS`, or `read ADDRESS`.
void main(String[] arguments) throws Exception {
    if (arguments[0].equals("store")) {
        abortAndCommit(arguments[1]);
        work(arguments[1], "workers", "jobs");
        work(arguments[2], "packers", "tasks");
        ship(arguments[1], 30, offset -> offset % 10 == 9);
    } else {
        IO.println("unfinished parcels " + ship(arguments[1], 3, _ -> true));
    }
}

/// The pauses let segments roll, so that sealed ones have aborted transactions.
void abortAndCommit(String address) throws InterruptedException {
    Map<String, Object> settings = Map.of("bootstrap.servers", address, "transactional.id", "clerk");
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
        producer.initTransactions();
        for (int round = 0; round < 4; round++) {
            producer.beginTransaction();
            for (int n = 0; n < 20; n++) producer.send(new ProducerRecord<>("ledger", "" + n, round + "." + n));
            producer.flush();
            if (round % 2 == 0) producer.abortTransaction();
            else producer.commitTransaction();
            Thread.sleep(1200);
        }
    }
}

/// Of 20 jobs that are due, one is left in backoff, two are rejected, and the others are done.
void work(String address, String group, String topic) {
    Map<String, Object> settings = Map.of("bootstrap.servers", address, "group.id", group,
            "share.acknowledgement.mode", "explicit");
    try (var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
        worker.subscribe(List.of(topic));
        int delivered = 0;
        while (delivered < 20) {
            for (var job : worker.poll(Duration.ofSeconds(1))) {
                delivered++;
                worker.acknowledge(job, job.offset() == 4 ? AcknowledgeType.RELEASE
                        : job.offset() % 10 == 7 ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT);
            }
            worker.commitSync();
        }
    }
}

/// Only the metadata of the commit says which parcels behind a failed one are finished.
///
/// @return the offsets of the parcels that were delivered
Set<Long> ship(String address, int expected, LongPredicate fails) throws InterruptedException {
    var seen = new ConcurrentSkipListSet<Long>();
    var settings = Map.of("bootstrap.servers", address, "group.id", "shipping", "auto.offset.reset", "earliest");
    var builder = ParallelConsumer.builder(settings, new StringDeserializer(), new StringDeserializer());
    try (var _ = builder.topics("parcels").start(parcel -> {
        seen.add(parcel.offset());
        if (fails.test(parcel.offset())) throw new IllegalStateException("not now");
    })) {
        while (!seen.contains(29L) || seen.size() < expected) Thread.sleep(100);
    }
    return seen;
}
