/// The one place that builds administrative requests. Kafka's admin API, the commands, the services and Streams all
/// call it. Start with [moldau.client.engine.admin.ClusterAdmin].
///
/// Each request has one method that builds it. Its result says how it is sent:
///
/// - A [moldau.client.engine.admin.BulkCall] is about many keys. It finds the brokers, splits and retries.
/// - An [moldau.client.engine.admin.AdminRequest] is one request, whose caller chooses the broker.
/// - Every other method is derived from those, and blocks. It throws `Refused` with the broker's message, or
///   `Unreachable`.
package moldau.client.engine.admin;
