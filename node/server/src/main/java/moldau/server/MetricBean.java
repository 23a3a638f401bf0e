package moldau.server;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.ReflectionException;
import moldau.base.metrics.HistogramSnapshot;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Rate;
import moldau.base.metrics.Reading;

/// One MBean: a gauge, a meter or a histogram with the attributes that Apache Kafka's have, or several figures
/// that are attributes of one. It is read only.
final class MetricBean implements DynamicMBean {
    private static final Map<String, Double> PERCENTILES = new LinkedHashMap<>();

    static {
        PERCENTILES.put("50thPercentile", 0.5);
        PERCENTILES.put("75thPercentile", 0.75);
        PERCENTILES.put("95thPercentile", 0.95);
        PERCENTILES.put("98thPercentile", 0.98);
        PERCENTILES.put("99thPercentile", 0.99);
        PERCENTILES.put("999thPercentile", 0.999);
        PERCENTILES.put("Min", 0.0);
        PERCENTILES.put("Max", 1.0);
    }

    /// The latest reading of one metric.
    ///
    /// @param recent the recent values of a histogram; null for other kinds
    record Part(Metric metric, Reading reading, HistogramSnapshot recent) {}

    private final JmxMetrics all;
    private final Rate rate;
    private final long startNanos;
    private volatile List<Part> parts = List.of();
    private volatile long seenNanos;

    MetricBean(JmxMetrics all, long startNanos) {
        this.all = all;
        this.startNanos = startNanos;
        this.rate = new Rate(startNanos);
    }

    void saw(List<Part> now, long nowNanos) {
        parts = now;
        seenNanos = nowNanos;
        long count = count(now.getFirst().reading);
        if (count >= 0) rate.seen(count, nowNanos);
    }

    /// Returns the count of a meter or histogram; -1 for other readings.
    private static long count(Reading reading) {
        return switch (reading) {
            case Reading.Count(long count) -> count;
            case Reading.Values(HistogramSnapshot spread) -> spread.count();
            case Reading.Value _, Reading.Text _ -> -1;
        };
    }

    private Map<String, Object> attributes() {
        var found = new LinkedHashMap<String, Object>();
        for (Part each : parts) {
            switch (each.metric.kind()) {
                case GAUGE -> gauge(found, each);
                case ATTRIBUTE, TOTAL -> found.put(each.metric.name(), value(each.reading, false));
                case METER -> meter(found, each);
                case HISTOGRAM, TIMES -> histogram(found, each);
                case TIMER -> {
                    meter(found, each);
                    histogram(found, each);
                    found.put("LatencyUnit", TimeUnit.MILLISECONDS);
                }
            }
        }
        return found;
    }

    /// @param isWhole whether a number without a fraction is reported as a `long`
    private static Object value(Reading reading, boolean isWhole) {
        return switch (reading) {
            case Reading.Value(double value) -> isWhole && value == Math.rint(value) ? (Object) (long) value : value;
            case Reading.Count(long count) -> count;
            case Reading.Text(String text) -> text;
            case Reading.Values(HistogramSnapshot spread) -> spread.mean();
        };
    }

    /// Adds a gauge's attributes. Idle percentages get rate attributes too, because Apache Kafka has them as meters.
    private static void gauge(Map<String, Object> found, Part part) {
        boolean isShare = part.metric.name().endsWith("Percent");
        found.put("Value", value(part.reading, !isShare));
        if (!isShare) return;
        for (String each : List.of("MeanRate", "OneMinuteRate", "FiveMinuteRate", "FifteenMinuteRate")) {
            found.put(each, value(part.reading, false));
        }
    }

    private void meter(Map<String, Object> found, Part part) {
        long count = count(part.reading);
        found.put("Count", count);
        found.put("MeanRate", Math.max(0, count) * 1e9 / Math.max(1, seenNanos - startNanos));
        found.put("OneMinuteRate", rate.over(1));
        found.put("FiveMinuteRate", rate.over(5));
        found.put("FifteenMinuteRate", rate.over(15));
        found.put("RateUnit", TimeUnit.SECONDS);
        String name = part.metric.name().toLowerCase(Locale.ROOT);
        found.put("EventType", name.contains("bytes") ? "bytes" : name.contains("messages") ? "messages" : "requests");
    }

    private static void histogram(Map<String, Object> found, Part part) {
        double unit = part.metric.kind().unit();
        HistogramSnapshot recent = part.recent;
        found.put("Count", count(part.reading));
        found.put("Mean", recent.mean() / unit);
        found.put("StdDev", recent.deviation() / unit);
        PERCENTILES.forEach((name, share) -> found.put(name, recent.quantile(share) / unit));
    }

    @Override
    public Object getAttribute(String name) throws AttributeNotFoundException {
        all.refresh();
        Object value = attributes().get(name);
        if (value == null) throw new AttributeNotFoundException(name);
        return value;
    }

    @Override
    public AttributeList getAttributes(String[] names) {
        all.refresh();
        Map<String, Object> known = attributes();
        var found = new AttributeList();
        for (String each : names) {
            if (known.containsKey(each)) found.add(new Attribute(each, known.get(each)));
        }
        return found;
    }

    @Override
    public void setAttribute(Attribute attribute) throws AttributeNotFoundException {
        throw new AttributeNotFoundException(attribute.getName() + " is read-only");
    }

    @Override
    public AttributeList setAttributes(AttributeList attributes) {
        return new AttributeList();
    }

    @Override
    public Object invoke(String action, Object[] parameters, String[] signature) throws ReflectionException {
        throw new ReflectionException(new NoSuchMethodException(action), "this MBean has no operations");
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        var infos = new ArrayList<MBeanAttributeInfo>();
        String help = parts.getFirst().metric.help();
        attributes().forEach((name, value) -> infos.add(new MBeanAttributeInfo(
                name, value.getClass().getName(), help, true, false, false)));
        return new MBeanInfo(MetricBean.class.getName(), help, infos.toArray(MBeanAttributeInfo[]::new), null, null,
                null);
    }
}
