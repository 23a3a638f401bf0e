package moldau.backup;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;

/// Divides a list among requests.
final class Portions {
    /// A request for this many topics, groups or partitions does not occupy a broker's event loop for long.
    static final int ITEMS_MAX = 500;

    private Portions() {}

    static <A> List<List<A>> of(Collection<A> all) {
        return of(all, _ -> 0, 0);
    }

    /// @param weightMax of a portion, unless it has only one item
    static <A> List<List<A>> of(Collection<A> all, ToLongFunction<A> weight, long weightMax) {
        var portions = new ArrayList<List<A>>();
        long sum = 0;
        for (A each : all) {
            sum += weight.applyAsLong(each);
            if (portions.isEmpty() || portions.getLast().size() == ITEMS_MAX || sum > weightMax) {
                portions.add(new ArrayList<>());
                sum = weight.applyAsLong(each);
            }
            portions.getLast().add(each);
        }
        return portions;
    }
}
