package moldau.streams.topology;

import moldau.streams.engine.topology.BuildSettings;
import moldau.streams.engine.topology.TopologyDraft;

/// A [TopologyDraft] under the name that the signature of `Topology.blueprint()` was released with.
public final class Blueprint extends TopologyDraft {
    public Blueprint(BuildSettings settings) {
        super(settings);
    }
}
