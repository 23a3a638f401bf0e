/// The plain face of the client: producer, consumer and admin on bytes. The machinery is in `engine`.
///
/// Read [moldau.client.Producer], [moldau.client.Consumer] and [moldau.client.Admin].
/// Each client has one loop of its own for its connections ([moldau.client.net.Links]).
///
/// Cost: a record sent is copied once into its batch, and a batch once more when it is built; a
/// fetched frame is copied once, and each record once out of it.
package moldau.client;
