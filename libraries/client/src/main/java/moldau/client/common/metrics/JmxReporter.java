package moldau.client.common.metrics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.management.ObjectName;
import moldau.client.common.MetricName;
import moldau.client.common.config.ConfigException;

/// Shows metrics as attributes of MBeans: one MBean for each group and set of tags.
public class JmxReporter implements MetricsReporter {
    public static final String METRICS_CONFIG_PREFIX = "metrics.jmx.";
    public static final String EXCLUDE_CONFIG = METRICS_CONFIG_PREFIX + "exclude";
    public static final String INCLUDE_CONFIG = METRICS_CONFIG_PREFIX + "include";
    public static final Set<String> RECONFIGURABLE_CONFIGS = Set.of(INCLUDE_CONFIG, EXCLUDE_CONFIG);
    public static final String DEFAULT_INCLUDE = ".*";
    public static final String DEFAULT_EXCLUDE = "";

    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\w%. \t-]*");
    // All reporters of a process share one MBean server, where two clients may want the same name.
    private static final Object SERVER = new Object();

    private final Map<String, MetricsBean> beans = new HashMap<>();
    private String domain = "";
    private Predicate<String> shown = _ -> true;

    @Override
    public void configure(Map<String, ?> configs) {
        reconfigure(configs);
    }

    @Override
    public Set<String> reconfigurableConfigs() {
        return RECONFIGURABLE_CONFIGS;
    }

    @Override
    public void validateReconfiguration(Map<String, ?> configs) throws ConfigException {
        compilePredicate(configs);
    }

    @Override
    public void reconfigure(Map<String, ?> configs) {
        synchronized (SERVER) {
            shown = compilePredicate(configs);
            beans.forEach((name, bean) -> {
                if (shown.test(name)) bean.show();
                else bean.hide();
            });
        }
    }

    /// Returns the filter for MBean names that these settings define.
    public static Predicate<String> compilePredicate(Map<String, ?> configs) {
        return pattern(configs, INCLUDE_CONFIG, DEFAULT_INCLUDE)
                .and(pattern(configs, EXCLUDE_CONFIG, DEFAULT_EXCLUDE).negate());
    }

    private static Predicate<String> pattern(Map<String, ?> configs, String setting, String preset) {
        String text = Objects.toString(configs.get(setting), preset);
        try {
            return Pattern.compile(text).asMatchPredicate();
        } catch (IllegalArgumentException bad) {
            throw new ConfigException(setting, text, "it must be a regular expression: " + bad.getMessage());
        }
    }

    @Override
    public void contextChange(MetricsContext metricsContext) {
        String namespace = Objects.requireNonNull(metricsContext.contextLabels().get(MetricsContext.NAMESPACE));
        synchronized (SERVER) {
            if (!beans.isEmpty()) throw new IllegalStateException("MBeans that exist cannot change their domain.");
            domain = namespace;
        }
    }

    @Override
    public void init(List<KafkaMetric> metrics) {
        metrics.forEach(this::metricChange);
    }

    public boolean containsMbean(String mbeanName) {
        synchronized (SERVER) {
            return beans.containsKey(mbeanName);
        }
    }

    @Override
    public void metricChange(KafkaMetric metric) {
        synchronized (SERVER) {
            String name = getMBeanName(domain, metric.metricName());
            MetricsBean bean = beans.computeIfAbsent(name, MetricsBean::new);
            bean.put(metric);
            if (shown.test(name)) bean.show();
        }
    }

    @Override
    public void metricRemoval(KafkaMetric metric) {
        synchronized (SERVER) {
            String name = getMBeanName(domain, metric.metricName());
            MetricsBean bean = beans.get(name);
            if (bean != null && bean.removeIsLast(metric)) beans.remove(name).hide();
        }
    }

    @Override
    public void close() {
        synchronized (SERVER) {
            beans.values().forEach(MetricsBean::hide);
        }
    }

    static String getMBeanName(String domain, MetricName metric) {
        var name = new StringBuilder(domain).append(":type=").append(metric.group());
        metric.tags().forEach((tag, value) -> {
            if (tag.isEmpty() || value.isEmpty()) return;
            name.append(',').append(tag).append('=');
            name.append(NEEDS_NO_QUOTES.matcher(value).matches() ? value : ObjectName.quote(value));
        });
        return name.toString();
    }
}
