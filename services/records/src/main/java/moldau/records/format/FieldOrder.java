package moldau.records.format;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/// The names of an object in their order. The records of a topic mostly have the same, and an object that shares them
/// is only an array, which costs much less to build than a hash table. For one thread.
public final class FieldOrder {
    private final String[] names;
    /// Null until a field is sought by its name.
    private Map<Object, Integer> indexes;

    private FieldOrder(String[] names) {
        this.names = names;
    }

    /// Returns the order of a [ValueTree]'s outermost object, or null if the tree is no object.
    public static FieldOrder of(Object tree) {
        // After one very wide object, narrow ones must not all get its array.
        if (tree instanceof Fields fields && fields.count == fields.values.length) return fields.order();
        return tree instanceof Map<?, ?> map ? new FieldOrder(map.keySet().toArray(String[]::new)) : null;
    }

    Fields emptyObject() {
        return new Fields();
    }

    /// @return the count of the names if this is none of them
    private int indexOf(Object name) {
        if (indexes == null) {
            indexes = HashMap.newHashMap(names.length);
            for (int i = 0; i < names.length; i++) indexes.put(names[i], i);
        }
        return indexes.getOrDefault(name, names.length);
    }

    /// An object that has the first so many names. Its readers cannot change it.
    final class Fields extends AbstractMap<String, Object> {
        private final Object[] values = new Object[names.length];
        private int count;

        private FieldOrder order() {
            return FieldOrder.this;
        }

        /// @param name a parser gives the very same string for each record, so its characters are not compared
        /// @return false if this is not the next name, and nothing was added
        boolean append(String name, Object value) {
            if (count == names.length || names[count] != name) return false;
            values[count++] = value;
            return true;
        }

        @Override
        public int size() {
            return count;
        }

        @Override
        public boolean containsKey(Object name) {
            return indexOf(name) < count;
        }

        @Override
        public Object get(Object name) {
            int index = indexOf(name);
            return index < count ? values[index] : null;
        }

        @Override
        public void forEach(BiConsumer<? super String, ? super Object> action) {
            for (int i = 0; i < count; i++) action.accept(names[i], values[i]);
        }

        @Override
        public Set<Entry<String, Object>> entrySet() {
            return Collections.unmodifiableMap(copy()).entrySet();
        }

        Map<String, Object> copy() {
            Map<String, Object> copy = LinkedHashMap.newLinkedHashMap(names.length);
            forEach(copy::put);
            return copy;
        }
    }
}
