package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.errors.DefaultProductionExceptionHandler;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An application that replaces its thread for each bad record may do so for months.
@Tag("long")
@Tag("slow")
@Tag("libraries")
class ReplacedThreadsTest {
    private static final int FAILURES = 5;
    private static final List<WeakReference<Handler>> HANDLERS = new CopyOnWriteArrayList<>();

    /// Each thread has one, which stays on the heap as long as anything refers to the thread's work or its consumer.
    public static final class Handler extends DefaultProductionExceptionHandler {
        @Override
        public void configure(Map<String, ?> settings) {
            HANDLERS.add(new WeakReference<>(this));
        }
    }

    @Test
    void aThreadThatWasReplacedIsCollected(@TempDir Path home) throws Exception {
        try (Lab lab = Lab.ours(home)) {
            lab.create("in", 1);
            lab.create("out", 1);
            lab.write("in", "a=1");
            AtomicInteger left = new AtomicInteger(FAILURES);
            StreamsBuilder builder = new StreamsBuilder();
            builder.stream("in").peek((_, _) -> {
                if (left.getAndDecrement() > 0) throw new IllegalStateException("a bad record");
            }).to("out");
            Properties settings = lab.settings("app", "one");
            settings.put("production.exception.handler", Handler.class);

            try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
                streams.setUncaughtExceptionHandler(_ -> StreamThreadExceptionResponse.REPLACE_THREAD);
                streams.start();
                assertEquals(List.of("a=1"), lab.read("out", 1));

                // The last thread has one, and so has its task.
                Lab.until("collected", () -> {
                    System.gc();
                    return HANDLERS.stream().filter(each -> each.get() != null).count() <= 2;
                });
            }
        }
    }
}
