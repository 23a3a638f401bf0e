/// The settings of the clients, under Kafka's names.
package moldau.client.config;
