/// The producers and consumers that an instance works with. They are the plain ones of `moldau.client`, on one loop,
/// unless the program wants Kafka's interfaces between: with a supplier of its own, interceptors or a partitioner.
///
/// Read [moldau.streams.engine.clients.InnerClients] first.
package moldau.streams.engine.clients;
