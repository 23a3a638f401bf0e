package moldau.client.engine.consumer;

import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.RandomAccess;
import java.util.Spliterator;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// A list of polled records whose iterators count as [PollProgress]. Copying, searching, printing and streaming it do
/// not count, because they pass records that the program has yet to process.
final class WatchedList<R> extends AbstractList<R> implements RandomAccess {
    private final List<R> records;
    private final Supplier<Iterator<R>> iterators;
    private final Runnable onChange;

    WatchedList(List<R> records, Supplier<Iterator<R>> iterators, Runnable onChange) {
        this.records = records;
        this.iterators = iterators;
        this.onChange = onChange;
    }

    @Override
    public Iterator<R> iterator() {
        return iterators.get();
    }

    @Override
    public R get(int index) {
        return records.get(index);
    }

    @Override
    public int size() {
        return records.size();
    }

    @Override
    public R set(int index, R record) {
        R former = records.set(index, record);
        onChange.run();
        return former;
    }

    @Override
    public void add(int index, R record) {
        records.add(index, record);
        onChange.run();
    }

    @Override
    public R remove(int index) {
        R former = records.remove(index);
        onChange.run();
        return former;
    }

    @Override
    public boolean removeIf(Predicate<? super R> filter) {
        boolean hasChanged = records.removeIf(filter);
        if (hasChanged) onChange.run();
        return hasChanged;
    }

    @Override
    public Spliterator<R> spliterator() {
        return records.spliterator();
    }

    @Override
    public Object[] toArray() {
        return records.toArray();
    }

    @Override
    public <T> T[] toArray(T[] into) {
        return records.toArray(into);
    }

    @Override
    public boolean contains(Object record) {
        return records.contains(record);
    }

    @Override
    public boolean equals(Object other) {
        return super.equals(other);
    }

    @Override
    public int hashCode() {
        return records.hashCode();
    }

    @Override
    public String toString() {
        return records.toString();
    }
}
