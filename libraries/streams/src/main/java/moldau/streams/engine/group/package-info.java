/// How the threads of all instances of an application share its tasks out: what they tell each other
/// in their consumer group, and who gets what. Instances of Apache Kafka Streams may be among them,
/// and may lead.
///
/// Read [moldau.streams.engine.group.TaskPlacement] first. Nothing here has threads, a clock or network.
package moldau.streams.engine.group;
