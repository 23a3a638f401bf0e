package moldau.records.jsonschema;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Decides claims that depend on each other, also in circles, as those about recursive schemas do. A claim holds unless
/// it is refuted. Each is looked at once, and without recursion, so the work grows with the number of claims and not
/// with the paths between them. Must be used inside [JsonEffort#bounded].
final class Claims<C> {
    /// The budget also bounds the memory, of which a claim takes about 300 bytes.
    private static final int STEPS_PER_CLAIM = 30;
    private static final int STEPS_PER_LOOK = 5;

    private static final class Verdict {
        final List<Runnable> onRefutation = new ArrayList<>();
        boolean isRefuted;
    }

    private final Function<C, List<Iterator<C>>> needs;
    private final Map<C, Verdict> verdicts = new HashMap<>();
    private final Deque<Runnable> work = new ArrayDeque<>();

    /// @param needs gives all that a claim needs. A need is met if one of its claims holds, so an empty one refutes.
    Claims(Function<C, List<Iterator<C>>> needs) {
        this.needs = needs;
    }

    boolean holds(C claim) {
        Verdict verdict = verdict(claim);
        while (!verdict.isRefuted && !work.isEmpty()) work.pop().run();
        return !verdict.isRefuted;
    }

    private Verdict verdict(C claim) {
        JsonEffort.current().spend(STEPS_PER_LOOK);
        return verdicts.computeIfAbsent(claim, _ -> {
            JsonEffort.current().spend(STEPS_PER_CLAIM);
            var verdict = new Verdict();
            work.push(() -> examine(verdict, needs.apply(claim)));
            return verdict;
        });
    }

    private void examine(Verdict verdict, List<Iterator<C>> all) {
        if (all.stream().allMatch(Iterator::hasNext)) all.forEach(ways -> work.push(() -> meet(verdict, ways)));
        else refute(verdict);
    }

    /// Relies on the next claim that is not refuted yet, and goes on to the others only when it is.
    private void meet(Verdict verdict, Iterator<C> ways) {
        while (!verdict.isRefuted && ways.hasNext()) {
            Verdict way = verdict(ways.next());
            if (way.isRefuted) continue;
            way.onRefutation.add(() -> meet(verdict, ways));
            return;
        }
        refute(verdict);
    }

    private void refute(Verdict verdict) {
        verdict.isRefuted = true;
        verdict.onRefutation.forEach(work::push);
        verdict.onRefutation.clear();
    }
}
