package moldau.server;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Process and JVM metrics under the names of Prometheus's Java exporters, and the idle ratio of the event loops, which
/// is derived from their threads' CPU time.
final class ProcessMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessMetrics.class);
    private static final Path IO = Path.of("/proc/self/io");
    private static final Pattern LOOP = Pattern.compile(".*-loop-\\d+");
    private static final long STEP_NANOS = 10_000_000_000L;
    private static final double SECOND = 1e9;

    private static final Metric IDLE_NETWORK = Metric.gauge(
            "kafka.network", "SocketServer", "NetworkProcessorAvgIdlePercent",
            "Fraction of time that the event loops were idle, from 0 to 1");
    private static final Metric IDLE_HANDLERS = Metric.gauge("kafka.server", "KafkaRequestHandlerPool",
            "RequestHandlerAvgIdlePercent", "Fraction of time that the event loops were idle, from 0 to 1");
    private static final Metric DISK_READ = Metric.gauge(
            "kafka.server", "KafkaServer", "linux-disk-read-bytes", "Bytes that this process has read from disk");
    private static final Metric DISK_WRITTEN = Metric.gauge(
            "kafka.server", "KafkaServer", "linux-disk-write-bytes", "Bytes that this process has written to disk");

    private static final Metric MEMORY_USED = jvm("memory_used_bytes", "JVM memory in use, in bytes");
    private static final Metric MEMORY_COMMITTED = jvm("memory_committed_bytes",
            "JVM memory committed by the operating system, in bytes");
    private static final Metric MEMORY_MAX = jvm("memory_max_bytes",
            "Maximum JVM memory in bytes; -1 if there is no limit");
    private static final Metric BUFFERS = jvm("buffer_pool_used_bytes",
            "Memory used by off-heap buffer pools, in bytes");
    private static final Metric THREADS = jvm("threads_current", "Live platform threads");
    private static final Metric GC_COUNT = Metric.total(
            "jvm", "", "gc_collection_seconds_count", "Garbage collections");
    private static final Metric GC_SECONDS = Metric.total("jvm", "", "gc_collection_seconds_sum",
            "Seconds spent in garbage collection");
    private static final Metric CPU = Metric.total("process", "", "cpu_seconds_total",
            "CPU time used by this process, in seconds");
    private static final Metric START = process("start_time_seconds",
            "Start time of the process, in seconds since the Unix epoch");
    private static final Metric FILES = process("open_fds", "Open file descriptors");
    private static final Metric FILES_MAX = process("max_fds", "Maximum number of open file descriptors");

    private long seenNanos = System.nanoTime();
    private long seenCpuNanos;
    private double idle = 1;

    private static Metric jvm(String name, String help) {
        return Metric.attribute("jvm", "", name, help);
    }

    private static Metric process(String name, String help) {
        return Metric.attribute("process", "", name, help);
    }

    /// Reports the idle ratios and the disk I/O, which Apache Kafka has among its own metrics.
    void tell(Readings to) {
        double share = idle();
        to.value(IDLE_NETWORK, share);
        to.value(IDLE_HANDLERS, share);
        if (!Files.isReadable(IO)) return;
        try {
            for (String line : Files.readAllLines(IO)) {
                if (line.startsWith("read_bytes: ")) to.value(DISK_READ, number(line));
                if (line.startsWith("write_bytes: ")) to.value(DISK_WRITTEN, number(line));
            }
        } catch (IOException e) {
            LOG.debug("{} cannot be read", IO, e);
        }
    }

    private static long number(String line) {
        return Long.parseLong(line.substring(line.indexOf(' ') + 1).strip());
    }

    /// Returns the fraction of time that the event loops were idle. It is recomputed at most every ten seconds.
    private synchronized double idle() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long cpuNanos = 0;
        int loops = 0;
        for (ThreadInfo each : threads.getThreadInfo(threads.getAllThreadIds())) {
            if (each == null || !LOOP.matcher(each.getThreadName()).matches()) continue;
            loops++;
            cpuNanos += Math.max(0, threads.getThreadCpuTime(each.getThreadId()));
        }
        long now = System.nanoTime();
        if (loops == 0 || now - seenNanos < STEP_NANOS) return idle;
        idle = Math.clamp(1 - (double) (cpuNanos - seenCpuNanos) / (now - seenNanos) / loops, 0, 1);
        seenNanos = now;
        seenCpuNanos = cpuNanos;
        return idle;
    }

    /// Reports the JVM's metrics for Prometheus. Over JMX, the JVM exposes them itself.
    void reportJvm(Readings to) {
        var memory = ManagementFactory.getMemoryMXBean();
        memory(to, "heap", memory.getHeapMemoryUsage());
        memory(to, "nonheap", memory.getNonHeapMemoryUsage());
        for (BufferPoolMXBean each : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)) {
            to.value(BUFFERS, each.getMemoryUsed(), "pool", each.getName());
        }
        to.value(THREADS, ManagementFactory.getThreadMXBean().getThreadCount());
        for (GarbageCollectorMXBean each : ManagementFactory.getGarbageCollectorMXBeans()) {
            to.value(GC_COUNT, each.getCollectionCount(), "gc", each.getName());
            to.value(GC_SECONDS, each.getCollectionTime() / 1e3, "gc", each.getName());
        }
        to.value(START, ManagementFactory.getRuntimeMXBean().getStartTime() / 1e3);
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
            to.value(CPU, system.getProcessCpuTime() / SECOND);
            to.value(FILES, system.getOpenFileDescriptorCount());
            to.value(FILES_MAX, system.getMaxFileDescriptorCount());
        }
    }

    private static void memory(Readings to, String area, MemoryUsage usage) {
        to.value(MEMORY_USED, usage.getUsed(), "area", area);
        to.value(MEMORY_COMMITTED, usage.getCommitted(), "area", area);
        to.value(MEMORY_MAX, usage.getMax(), "area", area);
    }
}
