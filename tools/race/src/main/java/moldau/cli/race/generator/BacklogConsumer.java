package moldau.cli.race.generator;

import java.io.IOException;
import java.nio.channels.Selector;
import moldau.client.engine.admin.ClusterAdmin;

/// Reads a topic that nobody writes to, from its beginning and as fast as the brokers send it.
public final class BacklogConsumer {
    private static final int POLL_MS = 100;

    private long records;

    private BacklogConsumer() {}

    /// Returns when it has read `expected` records, which are all that the topic holds.
    public static void drain(ClusterAdmin admin, String topic, long expected) throws IOException, InterruptedException {
        var consumer = new BacklogConsumer();
        var watch = new ProgressWatch();
        Selector selector = Selector.open();
        try {
            for (TopicLeader each : TopicLeader.of(admin, topic)) {
                new ConsumerConnection(selector, each, (_, batch) -> consumer.records += batch.recordCount()).fetch();
            }
            while (consumer.records < expected) {
                BrokerSocket.poll(selector, POLL_MS);
                watch.check(consumer.records, expected - consumer.records, System.nanoTime());
            }
        } finally {
            BrokerSocket.closeAll(selector);
        }
        if (consumer.records != expected) {
            throw new IOException("the consumer got " + consumer.records + " records, but only " + expected
                    + " were written");
        }
    }
}
