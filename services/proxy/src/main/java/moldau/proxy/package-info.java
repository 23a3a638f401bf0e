/// The REST proxy: records in and out over HTTP. It is an ordinary client of the cluster that connects as each caller,
/// so brokers apply the caller's ACLs and quotas. Read [RestProxy] first.
package moldau.proxy;
