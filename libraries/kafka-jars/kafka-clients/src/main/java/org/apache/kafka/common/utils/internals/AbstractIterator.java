package org.apache.kafka.common.utils.internals;

import java.util.Iterator;
import java.util.NoSuchElementException;

/// A base for iterators that implement only [#makeNext]. Connect uses it to search headers.
public abstract class AbstractIterator<T> implements Iterator<T> {
    private T ahead;
    private boolean isAhead;
    private boolean isAtEnd;

    protected AbstractIterator() {}

    /// @return the next element, or what [#allDone] returns
    protected abstract T makeNext();

    protected T allDone() {
        isAtEnd = true;
        return null;
    }

    @Override
    public boolean hasNext() {
        if (!isAhead && !isAtEnd) {
            ahead = makeNext();
            isAhead = true;
        }
        return !isAtEnd;
    }

    @Override
    public T next() {
        if (!hasNext()) throw new NoSuchElementException();
        isAhead = false;
        return ahead;
    }
}
