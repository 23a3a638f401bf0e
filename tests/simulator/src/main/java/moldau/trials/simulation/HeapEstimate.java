package moldau.trials.simulation;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Estimates the heap that an object keeps alive by walking over its fields, without believing what it says of itself.
/// The layout is fixed, so that a run does not depend on the JVM.
final class HeapEstimate {
    private static final int HEADER_BYTES = 12;
    private static final int REFERENCE_BYTES = 4;
    /// Of an entry in a map or a set of the JDK, whose fields cannot be read.
    private static final int ENTRY_BYTES = 32;

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final ArrayDeque<Object> unvisited = new ArrayDeque<>();

    private HeapEstimate() {}

    static long bytesOf(Object root) {
        var estimate = new HeapEstimate();
        long bytes = estimate.visit(root);
        while (!estimate.unvisited.isEmpty()) bytes += estimate.visit(estimate.unvisited.poll());
        return bytes;
    }

    private void reach(Object object) {
        if (object != null && !(object instanceof Enum<?>) && seen.add(object)) unvisited.add(object);
    }

    /// @return the bytes of the object itself
    private long visit(Object object) {
        Class<?> type = object.getClass();
        if (object instanceof Object[] array) Arrays.stream(array).forEach(this::reach);
        if (type.isArray()) return HEADER_BYTES + (long) Array.getLength(object) * bytesOfField(type.componentType());
        if (object instanceof Collection<?> all) {
            all.forEach(this::reach);
            return HEADER_BYTES + (long) all.size() * (all instanceof List ? REFERENCE_BYTES : ENTRY_BYTES);
        }
        if (object instanceof Map<?, ?> map) {
            map.keySet().forEach(this::reach);
            map.values().forEach(this::reach);
            return HEADER_BYTES + (long) map.size() * ENTRY_BYTES;
        }
        return HEADER_BYTES + (type.getName().startsWith("moldau.") ? visitFields(object) : Long.BYTES);
    }

    private long visitFields(Object object) {
        long bytes = 0;
        for (Field each : object.getClass().getDeclaredFields()) {
            if (Modifier.isStatic(each.getModifiers())) continue;
            bytes += bytesOfField(each.getType());
            if (each.getType().isPrimitive()) continue;
            each.setAccessible(true);
            try {
                reach(each.get(object));
            } catch (IllegalAccessException cannotHappen) {
                throw new AssertionError(cannotHappen);
            }
        }
        return bytes;
    }

    private static int bytesOfField(Class<?> type) {
        if (type == long.class || type == double.class) return Long.BYTES;
        return type == byte.class || type == boolean.class ? Byte.BYTES : REFERENCE_BYTES;
    }
}
