package moldau.state.share;

import java.util.Arrays;

/// A function from positions to values that is stored only where its value changes. Each step holds from its own
/// position up to the position of the next step. It costs 16 bytes a step, however far the positions reach.
final class StepFunction {
    private static final int SPARE = 4;

    /// The value before the first step and from the last step on.
    private final long outside;
    private long[] positions = new long[0];
    private long[] values = new long[0];
    private int size;

    StepFunction(long outside) {
        this.outside = outside;
    }

    StepFunction copy() {
        var copy = new StepFunction(outside);
        copy.positions = Arrays.copyOf(positions, size + SPARE);
        copy.values = Arrays.copyOf(values, size + SPARE);
        copy.size = size;
        return copy;
    }

    int size() {
        return size;
    }

    long position(int step) {
        return positions[step];
    }

    /// @param step -1 for what lies before the first step
    long value(int step) {
        return step < 0 ? outside : values[step];
    }

    /// The caller calls [#join] afterwards.
    void value(int step, long value) {
        values[step] = value;
    }

    /// The step that holds at `position`; -1 before the first step.
    int stepAt(long position) {
        int found = Arrays.binarySearch(positions, 0, size, position);
        return found >= 0 ? found : -found - 2;
    }

    /// Makes a step begin at `position`, which changes no value, and returns that step.
    int split(long position) {
        int before = stepAt(position);
        if (before >= 0 && positions[before] == position) return before;
        if (size == positions.length) resize(size + size / 4 + SPARE);
        int step = before + 1;
        System.arraycopy(positions, step, positions, step + 1, size - step);
        System.arraycopy(values, step, values, step + 1, size - step);
        positions[step] = position;
        values[step] = value(before);
        size++;
        return step;
    }

    /// Removes the steps from `first` to `last` that do not change the value.
    void join(int first, int last) {
        int kept = first;
        for (int step = first; step <= last; step++) {
            if (values[step] == value(kept - 1)) continue;
            positions[kept] = positions[step];
            values[kept++] = values[step];
        }
        if (kept > last) return;
        System.arraycopy(positions, last + 1, positions, kept, size - last - 1);
        System.arraycopy(values, last + 1, values, kept, size - last - 1);
        size -= last + 1 - kept;
        if (positions.length > 2 * (size + SPARE)) resize(size + SPARE);
    }

    /// Gives the positions from `from` to before `to` one value.
    void fill(long from, long to, long value) {
        if (from >= to) return;
        int first = split(from);
        int behind = split(to);
        Arrays.fill(values, first, behind, value);
        join(first, behind);
    }

    /// Forgets the values before `position`.
    void clearBefore(long position) {
        if (size > 0) fill(positions[0], position, outside);
    }

    private void resize(int capacity) {
        positions = Arrays.copyOf(positions, capacity);
        values = Arrays.copyOf(values, capacity);
    }

    long heapBytes() {
        return 2L * Long.BYTES * positions.length;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StepFunction it && Arrays.equals(positions, 0, size, it.positions, 0, it.size)
                && Arrays.equals(values, 0, size, it.values, 0, it.size);
    }

    @Override
    public int hashCode() {
        return size == 0 ? 0 : 31 * size + Long.hashCode(positions[0] ^ values[0]);
    }
}
