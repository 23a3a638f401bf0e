package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import moldau.client.common.serialization.Serdes;
import moldau.streams.KafkaStreams;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Another part of the program fills the heap for a moment. The process lives on, and the instance fails with that
/// cause instead of hanging.
@Tag("long")
@Tag("slow")
@Tag("libraries")
class FullHeapTest {
    @TempDir
    Path home;

    @Test
    void theProgramOutlivesItsInstance() throws Exception {
        try (Lab lab = Lab.ours(home)) {
            lab.create("in", 1);
            lab.create("out", 1);
            Path log = home.resolve("log");
            Process host = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-Xmx48m",
                    "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp",
                    System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                    Host.class.getName(), lab.address()).redirectErrorStream(true).redirectOutput(log.toFile()).start();
            try {
                assertTrue(host.waitFor(4, TimeUnit.MINUTES), "it hangs");
                assertEquals(0, host.exitValue(), Files.readString(log));
            } finally {
                host.destroyForcibly();
            }
        }
    }

    static final class Host {
        private static final int SHORTAGES_MAX = 10;
        private static volatile Object ballast;
        private static volatile Throwable heard;
        private static volatile Throwable uncaught;
        private static volatile Thread failedThread;

        public static void main(String[] args) throws InterruptedException {
            Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
                failedThread = thread;
                uncaught = failure;
            });
            Properties settings = new Properties();
            settings.putAll(Map.of("application.id", "host", "bootstrap.servers", args[0], "num.stream.threads", "2",
                    "default.key.serde", Serdes.StringSerde.class, "default.value.serde", Serdes.StringSerde.class));
            KafkaStreams streams = new KafkaStreams(CountedWords.ours(false), settings);
            streams.setUncaughtExceptionHandler(failure -> {
                heard = failure;
                return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
            });
            streams.start();
            int status = 1;
            try {
                Lab.untilRunning(streams);
                // An idle instance may get through one shortage without asking for memory.
                for (int i = 0; i < SHORTAGES_MAX && streams.state().isRunningOrRebalancing(); i++) fillHeap();
                Lab.until("failed", () -> streams.state() == KafkaStreams.State.ERROR);
                assertInstanceOf(OutOfMemoryError.class, heard);
                assertNull(uncaught, () -> "in " + failedThread);
                status = 0;
            } catch (AssertionError failure) {
                failure.printStackTrace();
                Thread.getAllStackTraces().forEach(
                        (thread, stack) -> System.out.println(thread + " " + List.of(stack)));
            } finally {
                System.exit(status);
            }
        }

        /// Holds all memory for three seconds, counted from the moment at which not even the smallest array fits.
        private static void fillHeap() {
            long holdNanos = TimeUnit.SECONDS.toNanos(3);
            long fullNanos = System.nanoTime();
            boolean isFull = false;
            for (int size = 1 << 16; !isFull || System.nanoTime() - fullNanos < holdNanos; ) {
                try {
                    Object[] more = new Object[size];
                    more[0] = ballast;
                    ballast = more;
                } catch (OutOfMemoryError _) {
                    if (size == 1 && !isFull) {
                        isFull = true;
                        fullNanos = System.nanoTime();
                    }
                    size = Math.max(1, size / 16);
                }
            }
            ballast = null;
            // The instance needs memory to change its state.
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        }
    }
}
