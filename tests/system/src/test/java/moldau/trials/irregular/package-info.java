/// Sends Moldau and Apache Kafka the same slightly irregular requests, and compares what they do.
package moldau.trials.irregular;
