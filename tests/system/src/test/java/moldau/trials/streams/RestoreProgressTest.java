package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import moldau.client.TopicPartition;
import moldau.client.consumer.Consumer;
import moldau.client.consumer.ConsumerRecords;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.streams.KafkaStreams;
import moldau.streams.processor.internals.DefaultKafkaClientSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A task that restores publishes its progress by committing the offsets at which it will begin.
@Tag("long")
@Tag("libraries")
class RestoreProgressTest {
    @TempDir
    Path home;

    /// The consumer's commits keep their order but arrive late, as they do when it has to find its coordinator again.
    /// Changelogs are read only after the first of them.
    private static final class LateCommits extends DefaultKafkaClientSupplier {
        final Queue<Map<TopicPartition, OffsetAndMetadata>> late = new ConcurrentLinkedQueue<>();
        volatile boolean mayArrive;
        private boolean hasCommitted;

        @Override
        @SuppressWarnings("unchecked")
        public Consumer<byte[], byte[]> getConsumer(Map<String, Object> config) {
            Consumer<byte[], byte[]> real = super.getConsumer(config);
            return proxy((_, method, given) -> {
                if (method.getName().equals("commitAsync")) {
                    hasCommitted = late.add((Map<TopicPartition, OffsetAndMetadata>) given[0]);
                    return null;
                }
                if (method.getName().equals("commitSync") || method.getName().equals("poll") && mayArrive) {
                    for (; !late.isEmpty(); late.remove()) real.commitSync(late.peek());
                }
                return call(real, method, given);
            });
        }

        @Override
        public Consumer<byte[], byte[]> getRestoreConsumer(Map<String, Object> config) {
            Consumer<byte[], byte[]> real = super.getRestoreConsumer(config);
            return proxy((_, method, given) -> {
                if (hasCommitted || !method.getName().equals("poll")) return call(real, method, given);
                Thread.sleep(20);
                return ConsumerRecords.empty();
            });
        }

        @SuppressWarnings("unchecked")
        private static Consumer<byte[], byte[]> proxy(InvocationHandler handler) {
            return (Consumer<byte[], byte[]>) Proxy.newProxyInstance(
                    Consumer.class.getClassLoader(), new Class<?>[] {Consumer.class}, handler);
        }

        private static Object call(Object real, Method method, Object[] given) throws Throwable {
            try {
                return method.invoke(real, given);
            } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
            }
        }
    }

    private static Properties settings(Lab lab, String instance) {
        Properties settings = lab.settings("app", instance);
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("session.timeout.ms", "30000");
        return settings;
    }

    @Test
    void progressThatArrivesLateDoesNotRewindTheOffsetsOfATransaction() throws Exception {
        try (Lab lab = Lab.ours(home)) {
            lab.create("in", 1);
            Tables.fill(lab, "in", 0, 100);
            Properties first = settings(lab, "first");
            try (KafkaStreams _ = Tables.started(Tables.of("in", first), first)) {
                Lab.until("committed", () -> lab.committed("app", "in") == 100);
            }
            Tables.fill(lab, "in", 100, 150);
            Properties second = settings(lab, "second");
            LateCommits clients = new LateCommits();
            try (KafkaStreams streams = new KafkaStreams(Tables.of("in", second), second, clients)) {
                streams.start();
                Lab.until("committed", () -> lab.committed("app", "in") == 150);
                clients.mayArrive = true;
                Lab.until("arrived", clients.late::isEmpty);
                assertEquals(150, lab.committed("app", "in"));
            }
        }
    }
}
