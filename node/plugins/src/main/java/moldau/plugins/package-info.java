/// Adapts plug-ins written against Apache Kafka's interfaces to the interfaces of `moldau.broker.plugin`. A node loads
/// this module only if its settings name a plug-in folder. Read [ApacheAdapter] first, then [Plugin].
package moldau.plugins;
