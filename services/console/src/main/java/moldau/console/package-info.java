/// The web console of a node, its metrics and health, over HTTP.
///
/// [Console] is what a node starts. Pages are in `resources/moldau/console/web`; `http` brings
/// requests to routes and knows nothing of Kafka; `api` answers them, as a client of the node.
package moldau.console;
