/// Kafka's consumer API. Start with [moldau.client.consumer.KafkaConsumer], or with
/// [moldau.client.consumer.KafkaShareConsumer] for queues.
package moldau.client.consumer;
