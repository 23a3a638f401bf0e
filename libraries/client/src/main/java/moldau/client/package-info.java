/// A producer and a consumer for raw bytes. The subpackages have Kafka's API, and `engine` has the implementation.
///
/// Start with [moldau.client.Producer] and [moldau.client.Consumer]. Each client has one event loop for its
/// connections.
///
/// A record that is sent is copied into its batch, and the batch is copied once more when it is built. A fetched
/// response is copied once, and each record is copied out of it.
package moldau.client;
