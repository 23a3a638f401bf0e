package moldau.console.api;

import java.util.List;
import java.util.function.Supplier;
import moldau.console.history.NodeHistory;

/// What the node that has a console knows from watching all the time.
///
/// @param history null where the console is not part of a node
/// @param warnings those that held when it last looked, the gravest first
public record NodeMemory(int node, NodeHistory history, Supplier<List<Warning>> warnings) {
    public static final NodeMemory NONE = new NodeMemory(-1, null, List::of);
}
