/// Apache Kafka's own tests, as they are published in its test jars, judge our client and Streams.
///
/// Read [moldau.kafkatests.ApacheSuiteTest]. Our classes get Apache's package names and stand where Apache's would
/// (`JudgedJars`); the classes under `org.apache.kafka` in this module give those tests our nodes for their clusters.
package moldau.kafkatests;
