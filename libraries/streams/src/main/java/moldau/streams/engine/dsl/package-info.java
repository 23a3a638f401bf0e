/// What programs write with `moldau.streams.kstream` becomes a topology here.
///
/// Each call adds a [GraphStep] to a [Graph]. When the topology is built the graph is optimized and
/// written into a [moldau.streams.engine.topology.TopologyDraft]. Names count on from one number for each
/// call, because changelogs and repartition topics are named after them and outlive the program.
///
/// Read [Flow] (streams) and [TableFlow] (tables) first. What works on records at run time lies beside
/// them: a table is made of [Rows], updates travel as [Change].
package moldau.streams.engine.dsl;
