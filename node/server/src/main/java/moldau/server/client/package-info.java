/// The clients through which a node's own jobs reach its cluster.
package moldau.server.client;
