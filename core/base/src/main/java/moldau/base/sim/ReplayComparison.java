package moldau.base.sim;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import moldau.base.NotReplayed;
import moldau.base.Replayed;

/// Compares a live state machine with one that has replayed its log, field by field and to any depth. A field is left
/// out only if it is [NotReplayed], so a new field is compared without anybody thinking of it.
public final class ReplayComparison {
    private static final int SHOWN_CHARACTERS_MAX = 400;
    private static final ClassValue<List<Property>> PROPERTIES = new ClassValue<>() {
        @Override
        protected List<Property> computeValue(Class<?> type) {
            return properties(type);
        }
    };

    private final Map<Object, Object> visited = new IdentityHashMap<>();
    private final Predicate<String> isExpected;

    /// @param exemption null if it is always compared
    private record Property(String name, Getter getter, NotReplayed exemption) {}

    private interface Getter {
        Object get(Object owner) throws ReflectiveOperationException;
    }

    private ReplayComparison(Predicate<String> isExpected) {
        this.isExpected = isExpected;
    }

    /// Returns the path to the first difference and both values, or null if there is none.
    public static String difference(Object live, Object replayed) {
        return difference(live, replayed, _ -> false);
    }

    /// @param isExpected whether to go on past a difference, whose text begins with the name of its field
    public static String difference(Object live, Object replayed, Predicate<String> isExpected) {
        String found = new ReplayComparison(isExpected).compare(live, replayed);
        return found == null ? null : live.getClass().getSimpleName() + found;
    }

    private String compare(Object live, Object replayed) {
        if (live == replayed) return null;
        if (live == null || replayed == null) return values(live, replayed);
        return switch (live) {
            case Map<?, ?> map when replayed instanceof Map<?, ?> other -> maps(map, other);
            case Map.Entry<?, ?> entry when replayed instanceof Map.Entry<?, ?> other ->
                    maps(Map.ofEntries(entry), Map.ofEntries(other));
            case Set<?> _, Enum<?> _ -> values(live, replayed);
            case Iterable<?> all when replayed instanceof Iterable<?> other -> sequences(all, other);
            case Object[] all when replayed instanceof Object[] other ->
                    sequences(Arrays.asList(all), Arrays.asList(other));
            default -> live.getClass() == replayed.getClass() && live.getClass().getName().startsWith("moldau.")
                    ? objects(live, replayed) : values(live, replayed);
        };
    }

    private String maps(Map<?, ?> live, Map<?, ?> replayed) {
        if (!live.keySet().equals(replayed.keySet())) return ".keys" + values(live.keySet(), replayed.keySet());
        for (Map.Entry<?, ?> each : live.entrySet()) {
            String found = compare(each.getValue(), replayed.get(each.getKey()));
            if (found != null) return "[" + each.getKey() + "]" + found;
        }
        return null;
    }

    private String sequences(Iterable<?> live, Iterable<?> replayed) {
        Iterator<?> left = live.iterator();
        Iterator<?> right = replayed.iterator();
        for (int i = 0; left.hasNext() || right.hasNext(); i++) {
            String found = compare(left.hasNext() ? left.next() : "absent", right.hasNext() ? right.next() : "absent");
            if (found != null) return "[" + i + "]" + found;
        }
        return null;
    }

    private String objects(Object live, Object replayed) {
        if (visited.put(live, replayed) == replayed) return null;
        try {
            if (applies(live.getClass().getAnnotation(NotReplayed.class), live)) return null;
            for (Property each : PROPERTIES.get(live.getClass())) {
                if (applies(each.exemption, live)) continue;
                String found = compare(each.getter.get(live), each.getter.get(replayed));
                if (found != null && !isExpected.test(each.name + found)) return "." + each.name + found;
            }
            return null;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot compare " + live.getClass(), e);
        }
    }

    private static boolean applies(NotReplayed exemption, Object live) throws ReflectiveOperationException {
        if (exemption == null) return false;
        if (exemption.when().isEmpty()) return true;
        Method condition = live.getClass().getDeclaredMethod(exemption.when());
        condition.setAccessible(true);
        return (Boolean) condition.invoke(live);
    }

    private static List<Property> properties(Class<?> type) {
        var all = new ArrayList<Property>();
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            for (Field each : owner.getDeclaredFields()) {
                if (Modifier.isStatic(each.getModifiers())) continue;
                each.setAccessible(true);
                all.add(new Property(each.getName(), each::get, each.getAnnotation(NotReplayed.class)));
            }
            for (Method each : owner.getDeclaredMethods()) {
                if (!each.isAnnotationPresent(Replayed.class)) continue;
                each.setAccessible(true);
                all.add(new Property(each.getName() + "()", each::invoke, null));
            }
        }
        // Reflection has no fixed order, and a seed has to fail with the same message each time.
        all.sort(Comparator.comparing(Property::name));
        return all;
    }

    private static String values(Object live, Object replayed) {
        return Objects.deepEquals(live, replayed) ? null
                : " is " + shown(live) + ", but after a replay " + shown(replayed);
    }

    private static String shown(Object value) {
        String inBrackets = Arrays.deepToString(new Object[] {value});
        return inBrackets.substring(1, Math.min(inBrackets.length() - 1, SHOWN_CHARACTERS_MAX));
    }
}
