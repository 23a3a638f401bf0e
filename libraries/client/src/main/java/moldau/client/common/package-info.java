/// The common types of Kafka's client API, under their usual names.
package moldau.client.common;
