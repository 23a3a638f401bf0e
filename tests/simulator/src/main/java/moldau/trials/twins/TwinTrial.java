package moldau.trials.twins;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import moldau.base.sim.Universe;

/// Checks for one seed that what Kafka's timeouts sit out without harm costs no record, no membership and no replica
/// with fast failover (I100).
///
/// The run without fast failover can change the verdict only if the other has cost something. Otherwise it is made for
/// a sample of seeds, which shows in a swarm's summary whether the stories are still harmless by themselves.
public final class TwinTrial {
    private static final int SAMPLE_ONE_IN = 8;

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
        var fast = new TwinRun(seed, story, true);
        observer.accept(fast.universe);
        var reached = new TreeMap<String, Integer>();
        Map<String, Integer> costs = fast.costs();
        fast.tell(reached);
        if (!costs.isEmpty() || seed % SAMPLE_ONE_IN == 0) {
            Map<String, Integer> anyway = new TwinRun(seed, story, false).costs();
            anyway.keySet().forEach(each -> reached.put(each + " without fast failover", 1));
            costs = excess(costs, anyway);
        }
        return new Comparison(costs.isEmpty() ? "" : "I100",
                costs.isEmpty() ? "" : "fast failover has cost " + costs + " more in " + story,
                fast.universe.nowNanos(), fast.universe.events(), fast.universe.fingerprint(), reached);
    }

    /// Returns by how much each cost exceeds what the story costs anyway.
    static Map<String, Integer> excess(Map<String, Integer> costs, Map<String, Integer> anyway) {
        var more = new TreeMap<>(costs);
        more.replaceAll((kind, count) -> count - anyway.getOrDefault(kind, 0));
        more.values().removeIf(count -> count <= 0);
        return more;
    }
}
