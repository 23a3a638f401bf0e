package moldau.streams.kstream;

import java.util.Objects;

/// A key together with its window. It is the key of a windowed aggregate.
public class Windowed<K> {
    private final K key;
    private final Window window;

    public Windowed(K key, Window window) {
        this.key = key;
        this.window = window;
    }

    public K key() {
        return key;
    }

    public Window window() {
        return window;
    }

    @Override
    public String toString() {
        return "[" + key + "@" + window.start() + "/" + window.end() + "]";
    }

    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof Windowed<?> that && window.equals(that.window)
                && Objects.equals(key, that.key);
    }

    @Override
    public int hashCode() {
        return (int) (((long) window.hashCode() << 32 | Objects.hashCode(key)) % 0xFFFFFFFFL);
    }
}
