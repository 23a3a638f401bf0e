/// Notices dead, silent and hanging brokers long before their session ends, and keeps a record of failovers. Brokers
/// only observe; the active controller decides, in `state.cluster.Suspects`.
package moldau.broker.failover;
