/// One released name. Topologies are made in `moldau.streams.engine.topology`.
package moldau.streams.topology;
