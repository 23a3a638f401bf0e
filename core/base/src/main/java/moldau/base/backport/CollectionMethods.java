package moldau.base.backport;

import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.SortedSet;

/// The sequenced collections of Java 21, and the sized factories of Java 19. Java 17 can reach the last element of a
/// `LinkedHashSet` or a `LinkedHashMap` only by walking through all elements.
public final class CollectionMethods {
    private CollectionMethods() {}

    public static <E> E getFirst(Collection<E> all) {
        if (all.isEmpty()) throw new NoSuchElementException();
        return all instanceof List<E> list ? list.get(0) : all.iterator().next();
    }

    public static <E> E getLast(Collection<E> all) {
        if (all.isEmpty()) throw new NoSuchElementException();
        if (all instanceof List<E> list) return list.get(list.size() - 1);
        if (all instanceof Deque<E> deque) return deque.getLast();
        if (all instanceof SortedSet<E> sorted) return sorted.last();
        E last = null;
        for (E each : all) last = each;
        return last;
    }

    public static <E> E removeFirst(Collection<E> all) {
        E first = getFirst(all);
        if (all instanceof List<E> list) list.remove(0);
        else all.remove(first);
        return first;
    }

    public static <E> E removeLast(Collection<E> all) {
        if (all instanceof Deque<E> deque) return deque.removeLast();
        E last = getLast(all);
        if (all instanceof List<E> list) list.remove(list.size() - 1);
        else all.remove(last);
        return last;
    }

    public static <E> void addFirst(List<E> list, E element) {
        list.add(0, element);
    }

    public static <E> void addLast(List<E> list, E element) {
        list.add(element);
    }

    public static <E> void addLast(LinkedHashSet<E> set, E element) {
        set.remove(element);
        set.add(element);
    }

    public static <E> List<E> reversed(List<E> list) {
        return new AbstractList<>() {
            @Override
            public int size() {
                return list.size();
            }

            @Override
            public E get(int index) {
                return list.get(list.size() - 1 - index);
            }

            @Override
            public E set(int index, E element) {
                return list.set(list.size() - 1 - index, element);
            }

            @Override
            public void add(int index, E element) {
                list.add(list.size() - index, element);
            }

            @Override
            public E remove(int index) {
                return list.remove(list.size() - 1 - index);
            }
        };
    }

    public static <K, V> Map.Entry<K, V> firstEntry(Map<K, V> map) {
        return map.isEmpty() ? null : copy(map.entrySet().iterator().next());
    }

    public static <K, V> Map.Entry<K, V> lastEntry(Map<K, V> map) {
        if (map instanceof NavigableMap<K, V> navigable) return navigable.lastEntry();
        return map.isEmpty() ? null : copy(getLast(map.entrySet()));
    }

    public static <K, V> Map.Entry<K, V> pollFirstEntry(Map<K, V> map) {
        Iterator<Map.Entry<K, V>> entries = map.entrySet().iterator();
        if (!entries.hasNext()) return null;
        Map.Entry<K, V> first = copy(entries.next());
        entries.remove();
        return first;
    }

    public static <K, V> V putLast(Map<K, V> map, K key, V value) {
        V before = map.remove(key);
        map.put(key, value);
        return before;
    }

    private static <K, V> Map.Entry<K, V> copy(Map.Entry<K, V> entry) {
        return new AbstractMap.SimpleImmutableEntry<>(entry);
    }

    public static <K, V> HashMap<K, V> newHashMap(int entries) {
        return new HashMap<>(capacity(entries));
    }

    public static <K, V> LinkedHashMap<K, V> newLinkedHashMap(int entries) {
        return new LinkedHashMap<>(capacity(entries));
    }

    public static <E> HashSet<E> newHashSet(int elements) {
        return new HashSet<>(capacity(elements));
    }

    public static <E> LinkedHashSet<E> newLinkedHashSet(int elements) {
        return new LinkedHashSet<>(capacity(elements));
    }

    /// A hash table grows when it is three quarters full.
    private static int capacity(int entries) {
        if (entries < 0) throw new IllegalArgumentException("The size " + entries + " is negative");
        return (int) Math.min(Integer.MAX_VALUE, (4L * entries + 2) / 3);
    }
}
