/// Names that programs written for Kafka's clients know, so that only their imports change.
package moldau.client.common;
