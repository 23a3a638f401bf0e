/// Kafka's producer API. Start with [moldau.client.producer.KafkaProducer].
package moldau.client.producer;
