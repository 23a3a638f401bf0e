/// Streams on trial: our serializers, formats and applications against those of Apache Kafka.
package moldau.trials.streams;
