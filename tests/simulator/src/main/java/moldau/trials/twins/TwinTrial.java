package moldau.trials.twins;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import moldau.base.sim.Universe;

/// Checks for one seed that what Kafka's timeouts sit out without harm costs no record, no membership and no replica
/// with fast failover (I100).
public final class TwinTrial {
    private TwinTrial() {}

    /// @param invariant the one that broke; empty if all held
    /// @param what has gone wrong, and in which story
    /// @param reached how often each notable state was seen
    public record Comparison(
            String invariant, String what, long nanos, long events, long fingerprint, Map<String, Integer> reached) {}

    public static Comparison run(long seed) {
        return run(seed, _ -> { });
    }

    /// @param observer is shown the universe with fast failover before anything happens in it
    public static Comparison run(long seed, Consumer<Universe> observer) {
        TwinStory story = TwinStory.drawn(seed);
        var slow = new TwinRun(seed, story, false);
        var fast = new TwinRun(seed, story, true);
        observer.accept(fast.universe);
        var reached = new TreeMap<String, Integer>();
        Map<String, Integer> anyway = slow.costs();
        Map<String, Integer> costs = fast.costs();
        anyway.keySet().forEach(each -> reached.put(each + " without fast failover", 1));
        fast.tell(reached);
        costs.keySet().removeAll(anyway.keySet());
        return new Comparison(costs.isEmpty() ? "" : "I100",
                costs.isEmpty() ? "" : "only fast failover has cost " + costs + " in " + story,
                slow.universe.nowNanos() + fast.universe.nowNanos(), slow.universe.events() + fast.universe.events(),
                slow.universe.fingerprint() ^ fast.universe.fingerprint(), reached);
    }
}
