package moldau.streams.engine.store;

import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the C library return freed memory to the operating system. Otherwise it retains each thread's peak usage,
/// which is tens of megabytes for JIT compiler and RocksDB compaction threads.
final class NativeTrim {
    private static final Logger LOG = LoggerFactory.getLogger(NativeTrim.class);
    private static final long INTERVAL_NANOS = 1_000_000_000;

    private long lastNanos = System.nanoTime();
    private boolean isPossible = true;

    void trimIfDue() {
        if (!isPossible || System.nanoTime() - lastNanos < INTERVAL_NANOS) return;
        try {
            ManagementFactory.getPlatformMBeanServer().invoke(
                    new ObjectName("com.sun.management:type=DiagnosticCommand"), "systemTrimNativeHeap", null, null);
        } catch (JMException | RuntimeException unknown) {
            isPossible = false;
            LOG.info("This JVM cannot give freed native memory back: {}", unknown.toString());
        }
        lastNanos = System.nanoTime();
    }
}
