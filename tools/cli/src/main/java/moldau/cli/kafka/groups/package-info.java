/// Kafka's scripts for consumer, share and Streams groups, and for resetting their offsets.
package moldau.cli.kafka.groups;
