/// Computes the lag of the groups that this node coordinates, in the background. Start with
/// [moldau.server.lag.LagMonitor].
package moldau.server.lag;
