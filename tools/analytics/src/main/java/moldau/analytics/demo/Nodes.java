package moldau.analytics.demo;

import java.util.List;

/// Nodes of a cluster on this machine that may be stopped to see what happens.
public interface Nodes {
    /// No nodes, for a cluster that the demo does not control.
    Nodes NONE = new Nodes() {
        @Override
        public List<Node> all() {
            return List.of();
        }

        @Override
        public void kill(int id) {
            throw new IllegalArgumentException("there is no node " + id + " to kill");
        }

        @Override
        public void start(int id) {
            throw new IllegalArgumentException("there is no node " + id + " to start");
        }
    };

    record Node(int id, boolean isUp) {}

    List<Node> all();

    /// Ends a node's process at once, as a power cut would.
    void kill(int id);

    void start(int id);
}
