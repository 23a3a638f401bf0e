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
        /// A gauge that is exposed as one of several attributes of an MBean.
        ATTRIBUTE,
        /// As [#ATTRIBUTE], for a value that only grows.
        TOTAL,
        /// A count of events, and their rate.
        METER,
        /// A distribution of values.
        HISTOGRAM,
        /// A distribution of durations, measured in nanoseconds and reported in milliseconds.
        TIMES,
        /// A meter together with a distribution of durations.
        TIMER;

        /// The divisor that converts a measured value to the reported unit.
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
