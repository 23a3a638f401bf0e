package moldau.sql;

import java.util.Arrays;
import java.util.function.Function;

/// Looks up the fields of one object after another. Most objects have the fields of the one before, in the same order,
/// and a reader gives the same strings for their names. So most look-ups compare one reference. For one thread.
final class UsualOrder<T> {
    private final Function<String, T> lookUp;
    private String[] names = {};
    private Object[] found = {};
    private int next;

    /// @param lookUp always gives the same for a name, which may be null
    UsualOrder(Function<String, T> lookUp) {
        this.lookUp = lookUp;
    }

    void beginObject() {
        next = 0;
    }

    @SuppressWarnings("unchecked")
    T field(String name) {
        int index = next++;
        if (index >= names.length || names[index] != name) remember(index, name);
        return (T) found[index];
    }

    private void remember(int index, String name) {
        if (index >= names.length) {
            names = Arrays.copyOf(names, 2 * index + 1);
            found = Arrays.copyOf(found, names.length);
        }
        names[index] = name;
        found[index] = lookUp.apply(name);
    }
}
