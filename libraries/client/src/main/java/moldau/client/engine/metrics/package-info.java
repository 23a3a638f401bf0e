/// Publishes a client's plain counters as metrics under Kafka's names.
package moldau.client.engine.metrics;
