/// Mirrors between real clusters, driven by `moldau mirror` and used with Apache Kafka's clients.
package moldau.trials.mirrors;
