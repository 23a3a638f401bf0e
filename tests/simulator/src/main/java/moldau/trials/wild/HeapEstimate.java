package moldau.trials.wild;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Estimates the heap that an object keeps alive by walking over its fields, without believing what it says of itself.
/// The layout is fixed, so that a run does not depend on the JVM. The simulator's own objects do not count.
public final class HeapEstimate {
    private static final int HEADER_BYTES = 12;
    private static final int REFERENCE_BYTES = 4;
    /// Of an entry in a map or a set of the JDK, whose fields cannot be read.
    private static final int ENTRY_BYTES = 32;
    private static final String BROKER = "moldau.broker.";
    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            return Layout.of(type);
        }
    };

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final ArrayDeque<Reached> unvisited = new ArrayDeque<>();
    private final Map<String, Long> bytesByOwner = new TreeMap<>();
    private String owner = "";

    private record Reached(Object object, String owner) {}

    /// @param owner the package of the broker that the class is in; null if it is in none
    private record Layout(long bytes, List<Field> references, String owner, boolean isSimulated) {
        static Layout of(Class<?> type) {
            String name = type.getPackageName();
            long bytes = name.startsWith("moldau.") ? HEADER_BYTES : HEADER_BYTES + Long.BYTES;
            var references = new ArrayList<Field>();
            for (Class<?> at = type; at.getPackageName().startsWith("moldau."); at = at.getSuperclass()) {
                for (Field each : at.getDeclaredFields()) {
                    if (Modifier.isStatic(each.getModifiers())) continue;
                    bytes += bytesOfField(each.getType());
                    if (!each.getType().isPrimitive() && each.trySetAccessible()) references.add(each);
                }
            }
            return new Layout(bytes, references, name.startsWith(BROKER) ? name.substring(BROKER.length()) : null,
                    name.equals("moldau.base.sim") || name.startsWith("moldau.trials."));
        }
    }

    public static long bytesOf(Object root) {
        return new HeapEstimate().add(root, "").bytes();
    }

    /// Adds what `root` keeps alive beyond what has been counted.
    ///
    /// @param name of the owner of all that no package of the broker holds
    HeapEstimate add(Object root, String name) {
        owner = name;
        reach(root);
        while (unvisited.poll() instanceof Reached next) {
            owner = next.owner;
            bytesByOwner.merge(owner, visit(next.object), Long::sum);
        }
        return this;
    }

    long bytes() {
        return bytesByOwner.values().stream().mapToLong(Long::longValue).sum();
    }

    /// The bytes that each package of the broker holds. An object counts for the last one on the way to it.
    Map<String, Long> byOwner() {
        return bytesByOwner;
    }

    private void reach(Object object) {
        if (object == null || object instanceof Enum<?> || !seen.add(object)) return;
        Layout layout = LAYOUTS.get(object.getClass());
        if (!layout.isSimulated) unvisited.add(new Reached(object, layout.owner == null ? owner : layout.owner));
    }

    /// @return the bytes of the object itself
    private long visit(Object object) {
        Class<?> type = object.getClass();
        if (object instanceof Object[] array) Arrays.stream(array).forEach(this::reach);
        if (type.isArray()) return HEADER_BYTES + (long) Array.getLength(object) * bytesOfField(type.componentType());
        if (object instanceof ByteBuffer buffer && buffer.hasArray()) reach(buffer.array());
        if (object instanceof Collection<?> all) {
            all.forEach(this::reach);
            return HEADER_BYTES + (long) all.size() * (all instanceof List ? REFERENCE_BYTES : ENTRY_BYTES);
        }
        if (object instanceof Map<?, ?> map) {
            map.keySet().forEach(this::reach);
            map.values().forEach(this::reach);
            return HEADER_BYTES + (long) map.size() * ENTRY_BYTES;
        }
        Layout layout = LAYOUTS.get(type);
        try {
            for (Field each : layout.references) reach(each.get(object));
        } catch (IllegalAccessException cannotHappen) {
            throw new AssertionError(cannotHappen);
        }
        return layout.bytes;
    }

    private static int bytesOfField(Class<?> type) {
        if (type == long.class || type == double.class) return Long.BYTES;
        return type == byte.class || type == boolean.class ? Byte.BYTES : REFERENCE_BYTES;
    }
}
