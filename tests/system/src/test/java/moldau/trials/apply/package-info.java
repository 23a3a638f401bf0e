/// `moldau apply` with Apache Kafka, and at the start of several nodes.
package moldau.trials.apply;
