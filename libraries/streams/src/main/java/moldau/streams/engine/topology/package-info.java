/// What a topology is made of, before it works: [TopologyDraft] gathers nodes, stores and topics,
/// [TopologyPlan] says which of them work together, and on which topics of the cluster.
package moldau.streams.engine.topology;
