/// The API of Kafka Streams, for applications that transform topics continuously. Start with `StreamsBuilder`, and then
/// read `KafkaStreams`.
package moldau.streams;
