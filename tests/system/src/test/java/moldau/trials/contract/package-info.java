/// Compares what a program can notice of Streams and the clients, beyond its records, with Apache Kafka's libraries.
/// Each program here is written for Apache's API, and runs a second time with Moldau's imports.
package moldau.trials.contract;
