package moldau.client.engine.metrics;

import moldau.client.net.LinkTally;
import moldau.client.net.Links;

/// What every client shows of its connections, under Kafka's names.
public final class LinkMetrics {
    private LinkMetrics() {
    }

    public static void register(MetricGroup group, Links links) {
        LinkTally tally = links.tally();
        group.meter("request", "Requests sent.", tally::requests)
                .meter("response", "Responses received.", tally::responses)
                .meter("connection-creation", "Connections made.", tally::connections)
                .average("request-latency-avg", "Milliseconds until a response.", tally::waitedMs, tally::responses);
    }
}
