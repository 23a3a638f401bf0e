import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.Semaphore;

/// What [Queueing] does, on a quorum queue of RabbitMQ. Confirmations and acknowledgements come in bulk there too.
final class RabbitQueueing implements Load {
    /// The prefetch count, which matches the number of records in one poll of a share consumer.
    private static final int IN_HAND = 500;
    private static final int ACKNOWLEDGED_AT_ONCE = 100;
    private static final int CONFIRMED_AT_ONCE = 1000;

    private final String queue;
    private final byte[] value;
    private final Connection writing;
    private final Connection reading;
    private final Channel publisher;
    private final Semaphore done = new Semaphore(0);

    RabbitQueueing(LoadSetup setup) throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri("amqp://" + setup.text("bootstrap.servers"));
        queue = setup.name("jobs");
        value = setup.value().getBytes(StandardCharsets.UTF_8);
        writing = factory.newConnection();
        reading = factory.newConnection();
        publisher = writing.createChannel();
        publisher.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum"));
        publisher.confirmSelect();
        Channel worker = reading.createChannel();
        worker.basicQos(IN_HAND);
        worker.basicConsume(queue, false, (_, job) -> {
            long tag = job.getEnvelope().getDeliveryTag();
            if (tag % ACKNOWLEDGED_AT_ONCE == 0) worker.basicAck(tag, true);
            done.release();
        }, _ -> { });
    }

    public static void main(String[] arguments) {
        LoadRunner.serve((_, setup) -> new RabbitQueueing(setup));
    }

    @Override
    public void round(int count, Marks marks) throws Exception {
        marks.from();
        for (int i = 1; i <= count; i++) {
            publisher.basicPublish("", queue, MessageProperties.MINIMAL_PERSISTENT_BASIC, value);
            if (i % CONFIRMED_AT_ONCE == 0 || i == count) publisher.waitForConfirmsOrDie();
        }
        done.acquire(count);
        marks.to(Double.NaN);
    }

    @Override
    public void close() throws Exception {
        reading.close();
        publisher.queueDelete(queue);
        writing.close();
    }
}
