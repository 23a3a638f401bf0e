/// The web console: its pages, and the API behind them.
///
/// [Console] is what a node starts. The pages are in `resources/moldau/console/web`, and `api` answers their requests
/// as a client of the cluster.
package moldau.console;
