package moldau.base.metrics;

/// What is measured, under the name that Apache Kafka gives it as an MBean:
/// `kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec`.
///
/// @param domain such as `kafka.server`
/// @param help for people, a line without a full stop
public record Metric(String domain, String type, String name, Kind kind, String help) {
    public enum Kind {
        /// A number at this moment.
        GAUGE,
        /// As a gauge, but an attribute of its own of an MBean that has several.
        ATTRIBUTE,
        /// As an attribute, but it only grows.
        TOTAL,
        /// How often something came, and how fast.
        METER,
        /// How values are spread.
        HISTOGRAM,
        /// How times are spread, which are measured in nanoseconds and told in milliseconds.
        TIMES,
        /// Both a meter and the spread of its times.
        TIMER;

        /// What a measured value is divided by when it is told.
        public double unit() {
            return this == TIMES || this == TIMER ? 1_000_000 : 1;
        }
    }

    public static Metric gauge(String domain, String type, String name, String help) {
        return new Metric(domain, type, name, Kind.GAUGE, help);
    }

    public static Metric meter(String domain, String type, String name, String help) {
        return new Metric(domain, type, name, Kind.METER, help);
    }

    public static Metric times(String domain, String type, String name, String help) {
        return new Metric(domain, type, name, Kind.TIMES, help);
    }

    public static Metric total(String domain, String type, String name, String help) {
        return new Metric(domain, type, name, Kind.TOTAL, help);
    }

    public static Metric attribute(String domain, String type, String name, String help) {
        return new Metric(domain, type, name, Kind.ATTRIBUTE, help);
    }
}
