package moldau.streams;

import moldau.streams.engine.topology.TopologyDraft;

/// Gives the engine's tests the form of a topology that programs cannot see.
public final class TopologyDrafts {
    private TopologyDrafts() {}

    public static TopologyDraft draftOf(Topology topology) {
        return topology.draft();
    }
}
