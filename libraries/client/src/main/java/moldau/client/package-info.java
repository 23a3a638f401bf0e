/// A producer, a consumer and an admin client for raw bytes. The subpackages have Kafka's API, and `engine` has the
/// implementation.
///
/// Start with [moldau.client.Producer], [moldau.client.Consumer] and [moldau.client.Admin]. Each client has one event
/// loop for its connections ([moldau.client.net.Links]).
///
/// A record that is sent is copied into its batch, and the batch is copied once more when it is built. A fetched
/// response is copied once, and each record is copied out of it.
package moldau.client;
