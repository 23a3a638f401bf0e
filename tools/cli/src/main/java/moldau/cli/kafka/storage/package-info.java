/// `kafka-storage.sh` and `kafka-features.sh`, which share the tables of feature levels.
package moldau.cli.kafka.storage;
