/// Turns Kafka requests into audit log entries. [Changes] says which requests change something, and turns a request and
/// its response into one [Change] for each resource. `api.Audited` wraps their handlers. [FirstUses] records reads and
/// writes, and [OwnChanges] the changes that no client has requested explicitly. Logins are recorded in `security`, and
/// other denials in `access`.
///
/// With the log on, a produce or fetch request costs two hash lookups for each topic or partition. With it off, the
/// handlers are not wrapped.
package moldau.broker.audit;
