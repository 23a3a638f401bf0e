package moldau.broker.quota;

import moldau.base.metrics.Metric;

/// What a quota of users and clients limits.
public enum QuotaKind {
    /// Bytes of Produce requests.
    PRODUCE("producer_byte_rate", "Produce", "byte-rate", "Bytes produced per second"),
    /// Bytes of the answers to Fetch and ShareFetch.
    FETCH("consumer_byte_rate", "Fetch", "byte-rate", "Bytes fetched per second"),
    /// Event loop time in hundredths of a second, so that a rate is a percentage of one loop.
    REQUEST("request_percentage", "Request", "request-time", "Request time used, in percent of one event loop"),
    /// Partitions made and deleted.
    CONTROLLER_MUTATION("controller_mutation_rate", "ControllerMutation", "mutation-rate",
            "Partitions created or deleted per second");

    private static final String DOMAIN = "kafka.server";

    final String key;
    final Metric rate;
    final Metric throttle;
    final Metric muted;

    QuotaKind(String key, String type, String rate, String help) {
        this.key = key;
        this.rate = Metric.attribute(DOMAIN, type, rate, help);
        this.throttle = Metric.attribute(DOMAIN, type, "throttle-time", "Average throttle time in milliseconds");
        this.muted = Metric.attribute(DOMAIN, type, "queue-size", "Connections that this type of quota is throttling");
    }

    /// As AlterClientQuotas calls it.
    public String key() {
        return key;
    }
}
