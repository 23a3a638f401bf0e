/// The static description of a topology. [TopologyDraft] collects nodes, stores and topics, and [TopologyPlan] divides
/// them into sub-topologies with resolved topic names.
package moldau.streams.engine.topology;
