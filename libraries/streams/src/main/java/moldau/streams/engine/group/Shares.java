package moldau.streams.engine.group;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;

/// Fair shares of a number of things among holders of different sizes.
final class Shares {
    private Shares() {
    }

    /// How many each gets: in proportion to its size, and where that leaves a rest, one more for
    /// those that hold most now, so that little moves.
    ///
    /// @return in the order of the holders
    static <T> int[] of(int count, List<T> holders, ToIntFunction<T> size, ToIntFunction<T> heldNow) {
        int sizes = 0;
        for (T each : holders) sizes += size.applyAsInt(each);
        int[] shares = new int[holders.size()];
        int left = count;
        List<Integer> order = new ArrayList<>();
        for (int index = 0; index < shares.length; index++) {
            shares[index] = (int) ((long) count * size.applyAsInt(holders.get(index)) / sizes);
            left -= shares[index];
            order.add(index);
        }
        order.sort(Comparator.comparingInt(
                index -> shares[index] - heldNow.applyAsInt(holders.get(index))));
        // What is left is less than one for each holder.
        for (int index = 0; index < left; index++) shares[order.get(index)]++;
        return shares;
    }
}
