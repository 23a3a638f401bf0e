package moldau.streams;

import java.util.Map;
import moldau.client.admin.Admin;
import moldau.client.consumer.Consumer;
import moldau.client.producer.Producer;

/// Creates the producers and consumers of an instance, so that a program can wrap them, for example for tracing. Each
/// call must return a new client that has all the given settings. The instance closes it.
public interface KafkaClientSupplier {
    /// Is never called, because an instance uses its own connections for administration.
    default Admin getAdmin(Map<String, Object> config) {
        throw new UnsupportedOperationException(getClass().getName() + " does not create Admin clients");
    }

    /// Creates a thread's producer, which writes results and changelogs.
    Producer<byte[], byte[]> getProducer(Map<String, Object> config);

    /// Creates a thread's main consumer, which joins the application's group and reads the input topics.
    Consumer<byte[], byte[]> getConsumer(Map<String, Object> config);

    /// Creates a thread's consumer of changelogs.
    Consumer<byte[], byte[]> getRestoreConsumer(Map<String, Object> config);

    /// Creates the instance's one consumer of global stores' topics.
    Consumer<byte[], byte[]> getGlobalConsumer(Map<String, Object> config);
}
