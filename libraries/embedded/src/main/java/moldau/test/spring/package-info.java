/// Spring's `EmbeddedKafkaBroker`, with nodes of Moldau behind it. A test imports [EmbeddedKafka] from here, and stays
/// as it is. It needs `spring-kafka-test`, which is not brought along.
package moldau.test.spring;
