package moldau.server.lag;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/// Sorts a list that is much the same from one call to the next. It starts from the previous order, which takes one
/// comparison for each element if nothing has moved. Not thread-safe.
final class RepeatedSort<T> {

    private final Comparator<T> order;
    private Integer[] indexes = {};

    RepeatedSort(Comparator<T> order) {
        this.order = order;
    }

    /// Returns the indexes of the elements, in the elements' order. The result holds until the next call.
    List<Integer> indexes(List<T> all) {
        if (indexes.length != all.size()) {
            indexes = new Integer[all.size()];
            Arrays.setAll(indexes, i -> i);
        }
        Arrays.sort(indexes, (a, b) -> order.compare(all.get(a), all.get(b)));
        return Arrays.asList(indexes);
    }
}
