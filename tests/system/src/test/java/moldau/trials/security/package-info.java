/// Nodes that do not speak to everybody: encryption, certificates and log-ins, with our clients and those
/// of Apache Kafka.
package moldau.trials.security;
