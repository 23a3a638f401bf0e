/// Kafka's scripts that move replicas and leaders, and that list log directories.
package moldau.cli.kafka.reassign;
