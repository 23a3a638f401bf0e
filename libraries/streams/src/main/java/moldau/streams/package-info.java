/// Programs that transform streams as they flow, in the words of Kafka Streams. Read
/// `StreamsBuilder` first, then `KafkaStreams`.
package moldau.streams;
