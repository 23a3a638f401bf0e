/// Keeps the released class name `Blueprint`. Topologies are built in `moldau.streams.engine.topology`.
package moldau.streams.topology;
