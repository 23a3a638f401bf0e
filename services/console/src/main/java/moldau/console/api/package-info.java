/// What pages and programs are told of the cluster, as JSON.
///
/// [CallerClients] is the connection to it: this is a client like any other, and shows nothing that a
/// command could not. [Kept] views are worked out only while somebody looks. One file answers for
/// each subject: [TopicApi], [RecordApi], [GroupApi], [ClusterApi].
package moldau.console.api;
