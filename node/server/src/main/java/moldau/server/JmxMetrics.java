package moldau.server;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import moldau.base.Containment;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Reading;
import moldau.base.metrics.Readings;
import moldau.base.metrics.Recent;
import moldau.base.os.JobGuard;
import moldau.base.os.Periodic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exposes all metrics as MBeans under Apache Kafka's names. They are registered only once the process has an MBean
/// server, and cost nothing before that.
final class JmxMetrics implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JmxMetrics.class);
    /// How often the metrics are sampled for the meters' rates.
    private static final long EVERY_MS = 5_000;
    /// How long a sample is reused, so that a client that reads many MBeans in a row sees consistent values.
    private static final long FRESH_NANOS = 1_000_000_000L;
    /// A sample also lasts this many times as long as it took, so that a node with many MBeans is not always sampling.
    private static final int REST_FACTOR = 10;
    private static final long REST_NANOS_MAX = 30_000_000_000L;
    /// Text that an [ObjectName] takes without quotes.
    private static final Pattern PLAIN = Pattern.compile("[\\w\\-%. \t]+");
    private static final Semaphore NAMES = new Semaphore(1);

    private final Supplier<Readings> source;
    private final Periodic updates;
    private final Recent recent = new Recent();
    private final Map<ObjectName, MetricBean> beans = new HashMap<>();
    /// Null unless this node has registered its MBeans.
    private MBeanServer server;
    private boolean hasTried;
    private long startNanos;
    private long seenNanos;
    private Map<Series, ObjectName> names = Map.of();
    private volatile long restNanos;
    private volatile long staleAtNanos = System.nanoTime();

    private record Series(Metric metric, List<String> tags) {}

    /// Offers the beans soon after there is a server for them, until this is closed.
    JmxMetrics(Supplier<Readings> source, Containment containment) {
        this.source = source;
        this.updates = new Periodic(new JobGuard("mbeans", containment),
                () -> hasTried ? Math.max(EVERY_MS, restNanos / 1_000_000) : 0, this::update);
        updates.start();
    }

    private synchronized void update() {
        hasTried = true;
        if (updates.isClosed()) return;
        if (server == null) {
            // Poll for an MBean server: the JDK creates one for an agent, a remote port or an attached tool, without
            // notification.
            List<MBeanServer> servers = MBeanServerFactory.findMBeanServer(null);
            // MBean names have no node id, so only one node in a process can register them at a time.
            if (servers.isEmpty() || !NAMES.tryAcquire()) return;
            server = servers.getFirst();
            startNanos = System.nanoTime();
        }
        refreshBeans();
    }

    @Override
    public void close() {
        updates.close();
        withdraw();
    }

    private synchronized void withdraw() {
        if (server == null) return;
        for (ObjectName each : beans.keySet()) register(() -> server.unregisterMBean(each));
        beans.clear();
        server = null;
        NAMES.release();
    }

    /// Reads all metrics anew, unless that was just done.
    void refresh() {
        if (System.nanoTime() - staleAtNanos < 0) return;
        synchronized (this) {
            if (server != null && System.nanoTime() - staleAtNanos >= 0) refreshBeans();
        }
    }

    private synchronized void refreshBeans() {
        long beganNanos = System.nanoTime();
        boolean isFirst = beans.isEmpty();
        sample();
        long endedNanos = System.nanoTime();
        // The first sample also registers every MBean, so it says nothing about the next.
        restNanos = isFirst ? 0 : Math.min(REST_NANOS_MAX, REST_FACTOR * (endedNanos - beganNanos));
        staleAtNanos = endedNanos + Math.max(FRESH_NANOS, restNanos);
    }

    private void sample() {
        Readings readings = source.get();
        seenNanos = System.nanoTime();
        var now = new HashMap<ObjectName, List<MetricBean.Part>>();
        Map<Series, ObjectName> parsed = names;
        names = HashMap.newHashMap(parsed.size());
        readings.all().forEach((metric, byTags) -> byTags.forEach((tags, reading) -> {
            ObjectName name = names.computeIfAbsent(new Series(metric, tags),
                    series -> parsed.get(series) instanceof ObjectName known ? known : name(metric, tags));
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
