/// Programs written for Apache Kafka's client, run with it and with ours.
package moldau.trials.clients;
