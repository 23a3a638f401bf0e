/// The console's JSON API.
///
/// It reaches the cluster through [CallerClients], as an ordinary Kafka client, and shows nothing that a command could
/// not. [CachedView] caches views while they are being requested. Each subject has one class, such as [TopicApi],
/// [RecordApi], [GroupApi] and [ClusterApi].
package moldau.console.api;
