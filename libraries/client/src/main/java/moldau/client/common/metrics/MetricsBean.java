package moldau.client.common.metrics;

import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import moldau.client.common.KafkaException;

/// The metrics of one group and one set of tags, as JMX reads them.
final class MetricsBean implements DynamicMBean {
    private final ObjectName name;
    private final Map<String, KafkaMetric> metrics = new ConcurrentHashMap<>();
    private boolean registered;

    MetricsBean(String name) {
        try {
            this.name = new ObjectName(name);
        } catch (JMException bad) {
            throw new KafkaException(name + " cannot be the name of an MBean.", bad);
        }
    }

    void put(KafkaMetric metric) {
        metrics.put(metric.metricName().name(), metric);
    }

    /// Removes the metric, and says whether none is left.
    boolean removeIsLast(KafkaMetric metric) {
        metrics.remove(metric.metricName().name());
        return metrics.isEmpty();
    }

    /// Registers the MBean. It replaces an MBean of the same name, so of two clients with one id, the newer one is
    /// visible.
    void show() {
        if (registered) return;
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        try {
            if (server.isRegistered(name)) server.unregisterMBean(name);
            server.registerMBean(this, name);
            registered = true;
        } catch (JMException refused) {
            throw new KafkaException("The MBean " + name + " was refused.", refused);
        }
    }

    void hide() {
        if (!registered) return;
        registered = false;
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        try {
            if (server.isRegistered(name)) server.unregisterMBean(name);
        } catch (JMException refused) {
            throw new KafkaException("The MBean " + name + " could not be removed.", refused);
        }
    }

    @Override
    public Object getAttribute(String attribute) throws AttributeNotFoundException {
        KafkaMetric metric = metrics.get(attribute);
        if (metric == null) throw new AttributeNotFoundException(name + " has no metric " + attribute + ".");
        return metric.metricValue();
    }

    @Override
    public AttributeList getAttributes(String[] attributes) {
        var found = new AttributeList();
        for (String attribute : attributes) {
            KafkaMetric metric = metrics.get(attribute);
            if (metric != null) found.add(new Attribute(attribute, metric.metricValue()));
        }
        return found;
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        MBeanAttributeInfo[] attributes = metrics.values().stream().map(KafkaMetric::metricName)
                .map(metric -> new MBeanAttributeInfo(metric.name(), "double", metric.description(), true, false,
                        false))
                .toArray(MBeanAttributeInfo[]::new);
        return new MBeanInfo(getClass().getName(), "", attributes, null, null, null);
    }

    @Override
    public Object invoke(String action, Object[] parameters, String[] signature) {
        throw readOnly();
    }

    @Override
    public void setAttribute(Attribute attribute) {
        throw readOnly();
    }

    @Override
    public AttributeList setAttributes(AttributeList attributes) {
        throw readOnly();
    }

    private static UnsupportedOperationException readOnly() {
        return new UnsupportedOperationException("Metrics can only be read.");
    }
}
