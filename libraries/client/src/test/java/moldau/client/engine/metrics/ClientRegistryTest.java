package moldau.client.engine.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import moldau.client.common.metrics.Sensor;
import moldau.client.common.metrics.stats.CumulativeSum;
import moldau.client.common.metrics.stats.Rate;
import moldau.client.common.utils.Time;
import org.junit.jupiter.api.Test;

class ClientRegistryTest {
    private long nowMs = 1_000_000;

    private final Time time = new Time() {
        @Override
        public long milliseconds() {
            return nowMs;
        }

        @Override
        public long nanoseconds() {
            return nowMs * 1_000_000;
        }

        @Override
        public void sleep(long ms) {
            nowMs += ms;
        }
    };

    private final ClientRegistry registry = new ClientRegistry("test", "a:b", Map.of("client-id", "a:b"), Map.of(),
            time);

    @Test
    void aRateOverACounterFollowsItAsThatOfASensorDoes() {
        try (registry) {
            var counter = new AtomicLong();
            MetricGroup group = registry.group("g").meter("sent", "", counter::get);
            Sensor sensor = registry.metrics().sensor("sensed");
            sensor.add(group.name("sensed-rate", ""), new Rate());
            for (int perSecond : new int[] {100, 7, 0}) {
                for (int second = 0; second < 120; second++) {
                    time.sleep(1_000);
                    counter.addAndGet(perSecond);
                    sensor.record(perSecond);
                    read(group, "sent-rate");
                }
                assertEquals(perSecond, read(group, "sent-rate"), 0.01);
                assertEquals(perSecond, read(group, "sensed-rate"), perSecond * 0.05);
            }
            assertEquals(107 * 120, read(group, "sent-total"));
        }
    }

    @Test
    void aTotalIsOfTheClassByWhichMicrometerKnowsCounters() {
        try (registry) {
            MetricGroup group = registry.group("g").meter("sent", "", () -> 7);
            assertEquals(CumulativeSum.class,
                    registry.metrics().metric(group.name("sent-total", "")).measurable().getClass());
            assertEquals(7, read(group, "sent-total"));
        }
    }

    @Test
    void theFirstWindowIsNoBurstAndNoStepsHaveNoAverage() {
        try (registry) {
            MetricGroup group = registry.group("g").rate("rate", "", () -> 600).average("avg", "", () -> 0, () -> 0);
            assertEquals(20, read(group, "rate"));
            assertEquals(Double.NaN, read(group, "avg"));
            time.sleep(60_000);
            assertEquals(10, read(group, "rate"));
        }
    }

    @Test
    void anMBeanLastsAsLongAsItsMetrics() throws Exception {
        var name = new ObjectName("test:type=g,client-id=\"a:b\",topic=t");
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        try (registry) {
            registry.group("g", "topic", "t").gauge("lag", "", () -> 3);
            assertEquals(3.0, server.getAttribute(name, "lag"));
        }
        assertFalse(server.isRegistered(name));
    }

    private double read(MetricGroup group, String name) {
        return (Double) registry.view().get(group.name(name, "")).metricValue();
    }
}
