/// What the audit log is told of Kafka requests. [Changes] says which requests change something, and turns a request
/// and its response into one [Change] for each resource. `api.Audited` stands before their handlers. [FirstUses] notes
/// reads and writes, and [OwnChanges] what no client has asked for by name. Logins are recorded in `security`, and
/// other refusals in `access`.
///
/// With the log on, a produce or fetch request costs two hash lookups for each topic or partition. With it off,
/// nothing stands before the handlers.
package moldau.broker.audit;
