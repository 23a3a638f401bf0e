/// Plug-ins that are written against Apache Kafka's interfaces, as those of `moldau.broker.plugin`. A node loads this
/// only if its settings name a folder of plug-ins. Read [ApacheAdapter] first, then [Plugin].
package moldau.plugins;
