/// The internal producers and consumers of an instance. They are the plain clients of `moldau.client` and share one
/// event loop, unless a custom client supplier, interceptor or partitioner requires Kafka's client interfaces.
///
/// Read [moldau.streams.engine.clients.InnerClients] first.
package moldau.streams.engine.clients;
