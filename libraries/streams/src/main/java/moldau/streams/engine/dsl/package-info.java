/// Translates the DSL of `moldau.streams.kstream` into a topology.
///
/// Each DSL call adds a [GraphStep] to a [Graph]. At build time the graph is optimized and written into a
/// [moldau.streams.engine.topology.TopologyDraft]. Generated names use one running index and must stay stable, because
/// changelogs and repartition topics are named after them.
///
/// Read [DslStream] (streams) and [DslTable] (tables) first. The processors are in this package too: [Rows] is the
/// operator that produces a table, and [Change] is an update that it forwards.
package moldau.streams.engine.dsl;
