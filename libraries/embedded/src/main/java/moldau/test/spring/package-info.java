/// Spring's `EmbeddedKafkaBroker`, implemented with Moldau nodes. A test only has to import [EmbeddedKafka] from this
/// package. It also needs its own dependency on `spring-kafka-test`.
package moldau.test.spring;
