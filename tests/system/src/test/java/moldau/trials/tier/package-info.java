/// Tiered storage as its users meet it: Apache Kafka's clients, whole nodes, a folder or a server of S3's protocol.
package moldau.trials.tier;
