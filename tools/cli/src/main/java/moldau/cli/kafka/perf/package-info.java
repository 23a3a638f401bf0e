/// Kafka's scripts that measure a producer's and a consumer's throughput and latency.
package moldau.cli.kafka.perf;
