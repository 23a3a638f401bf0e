import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/// Reads a topic from the page cache, again and again, and looks at each value.
final class Consuming implements Load {
    private final Producing producing;
    private final KafkaConsumer<String, String> consumer;
    private final int stored;
    private long letters;

    Consuming(LoadSetup setup) throws Exception {
        producing = new Producing(setup);
        producing.send(setup.number("stored"));
        stored = setup.number("stored") + setup.number("partitions");
        consumer = setup.consumer(producing.topic(), setup.number("partitions"));
    }

    @Override
    public void round(int count, Marks marks) {
        marks.from();
        for (int left = count; left > 0;) {
            consumer.seekToBeginning(consumer.assignment());
            // The last records are left unread: a fetch at the end would wait, and hold up the next pass.
            int wanted = Math.min(left, stored * 9 / 10);
            int read = 0;
            while (read < wanted) read += poll();
            left -= read;
        }
        if (letters < count) throw new IllegalStateException(count + " records had " + letters + " letters");
        marks.to(Double.NaN);
    }

    private int poll() {
        int count = 0;
        for (ConsumerRecord<String, String> record : consumer.poll(LoadSetup.POLL)) {
            letters += record.value().length();
            count++;
        }
        return count;
    }

    @Override
    public void close() throws Exception {
        consumer.close();
        producing.close();
    }
}
