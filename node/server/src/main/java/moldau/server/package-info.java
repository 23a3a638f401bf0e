/// A node as people run it: with its console, `/metrics`, `/health` and JMX. Read [moldau.server.Server] first.
package moldau.server;
