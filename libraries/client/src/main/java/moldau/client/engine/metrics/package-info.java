/// How a client shows what it counts under Kafka's names, at the cost of a counter.
package moldau.client.engine.metrics;
