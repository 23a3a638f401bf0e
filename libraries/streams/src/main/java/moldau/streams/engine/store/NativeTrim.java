package moldau.streams.engine.store;

import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Has the C library give freed memory back to the system. By itself it keeps, for each thread, the most that this has
/// ever had: tens of megabytes for those that compile and those that compact.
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
