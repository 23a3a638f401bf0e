package moldau.streams;

import java.util.Map;
import moldau.client.admin.Admin;
import moldau.client.consumer.Consumer;
import moldau.client.producer.Producer;

/// Makes the producers and consumers of an instance, for programs that put something around them, such as tracing.
/// Each call is to return a new client with all of the settings that it is given. The instance closes it.
public interface KafkaClientSupplier {
    /// Not called by an instance, which administers over connections of its own.
    default Admin getAdmin(Map<String, Object> config) {
        throw new UnsupportedOperationException(getClass().getName() + " does not create Admin clients");
    }

    /// One for each thread. It writes results and changelogs.
    Producer<byte[], byte[]> getProducer(Map<String, Object> config);

    /// One for each thread. It is the member of the application's group, and reads the inputs.
    Consumer<byte[], byte[]> getConsumer(Map<String, Object> config);

    /// One for each thread. It reads changelogs.
    Consumer<byte[], byte[]> getRestoreConsumer(Map<String, Object> config);

    /// One for the instance. It reads the topics of global stores.
    Consumer<byte[], byte[]> getGlobalConsumer(Map<String, Object> config);
}
