package moldau.server;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Reading;
import moldau.base.metrics.Readings;
import moldau.base.metrics.Recent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// All metrics as MBeans under the names that Apache Kafka gives them, for boards and tools that read JMX. They
/// are made when somebody wants MBeans of this process, however that comes about, and cost nothing before.
final class JmxMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(JmxMetrics.class);
    /// Rates are means of what was seen this often.
    private static final long EVERY_MS = 5_000;
    /// Who reads many beans one after the other sees one moment.
    private static final long FRESH_NANOS = 1_000_000_000L;
    /// Text that an [ObjectName] takes without quotes.
    private static final Pattern PLAIN = Pattern.compile("[\\w\\-%. \t]+");
    private static final Semaphore NAMES = new Semaphore(1);

    private final Supplier<Readings> source;
    private final MBeanServer server;
    private final Recent recent = new Recent();
    private final long startNanos = System.nanoTime();
    private final Map<ObjectName, MetricBean> beans = new HashMap<>();
    private long seenNanos;

    private JmxMetrics(Supplier<Readings> source, MBeanServer server) {
        this.source = source;
        this.server = server;
    }

    /// From now on, or soon after there is a server for them, until the result is closed.
    static AutoCloseable offer(Supplier<Readings> source) {
        Thread keeper = Thread.ofVirtual().name("mbeans").start(() -> {
            try {
                keep(source);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                LOG.warn("Could not update the JMX MBeans", e);
            }
        });
        return () -> {
            keeper.interrupt();
            keeper.join(Duration.ofMillis(EVERY_MS));
        };
    }

    private static void keep(Supplier<Readings> source) throws InterruptedException {
        List<MBeanServer> servers;
        // The JDK makes one for an agent, a remote port or a tool that looks into the process, and tells nobody.
        while ((servers = MBeanServerFactory.findMBeanServer(null)).isEmpty()) sleep();
        // The names have no room for a node's id, so of two servers in one process the second waits for its turn.
        NAMES.acquire();
        var beans = new JmxMetrics(source, servers.getFirst());
        try {
            while (true) {
                beans.look();
                sleep();
            }
        } finally {
            beans.withdraw();
            NAMES.release();
        }
    }

    private synchronized void withdraw() {
        for (ObjectName each : beans.keySet()) register(() -> server.unregisterMBean(each));
        beans.clear();
    }

    private static void sleep() throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(EVERY_MS);
    }

    /// Reads all metrics anew, unless that was just done.
    synchronized void refresh() {
        if (System.nanoTime() - seenNanos > FRESH_NANOS) look();
    }

    private synchronized void look() {
        Readings readings = source.get();
        seenNanos = System.nanoTime();
        var now = new HashMap<ObjectName, List<MetricBean.Part>>();
        readings.all().forEach((metric, byTags) -> byTags.forEach((tags, reading) -> {
            ObjectName name = name(metric, tags);
            if (name == null) return;
            now.computeIfAbsent(name, _ -> new ArrayList<>(1)).add(part(metric, tags, reading));
        }));
        for (ObjectName gone : beans.keySet().stream().filter(each -> !now.containsKey(each)).toList()) {
            beans.remove(gone);
            register(() -> server.unregisterMBean(gone));
        }
        now.forEach((name, parts) -> {
            MetricBean known = beans.get(name);
            if (known == null) {
                var made = new MetricBean(this, startNanos);
                made.saw(parts, seenNanos);
                beans.put(name, made);
                register(() -> server.registerMBean(made, name));
            } else {
                known.saw(parts, seenNanos);
            }
        });
    }

    private MetricBean.Part part(Metric metric, List<String> tags, Reading reading) {
        if (!(reading instanceof Reading.Values(var all))) return new MetricBean.Part(metric, reading, null);
        return new MetricBean.Part(metric, reading, recent.of(metric, tags, all, seenNanos));
    }

    private interface Step {
        void take() throws JMException;
    }

    private static void register(Step step) {
        try {
            step.take();
        } catch (JMException e) {
            LOG.debug("An MBean of this name is there, or is not", e);
        }
    }

    /// @return null for what Apache Kafka has no MBean of, such as the virtual machine's own figures
    static ObjectName name(Metric metric, List<String> tags) {
        if (metric.type().isEmpty()) return null;
        var text = new StringBuilder(metric.domain()).append(":type=").append(metric.type());
        boolean isPart = metric.kind() == Metric.Kind.ATTRIBUTE || metric.kind() == Metric.Kind.TOTAL;
        if (!isPart) text.append(",name=").append(metric.name());
        for (int i = 0; i < tags.size(); i += 2) {
            String value = tags.get(i + 1);
            text.append(',').append(tags.get(i)).append('=')
                    .append(PLAIN.matcher(value).matches() ? value : ObjectName.quote(value));
        }
        try {
            return new ObjectName(text.toString());
        } catch (MalformedObjectNameException e) {
            throw new IllegalStateException("invalid MBean name: " + text, e);
        }
    }
}
