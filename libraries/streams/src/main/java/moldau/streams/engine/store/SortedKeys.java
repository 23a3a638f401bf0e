package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import moldau.client.common.utils.Bytes;

/// The sorted keys of a store or cache. A [Walk] iterates over the keys that existed when it was opened, so a loop that
/// adds a key for each key that it reads terminates.
///
/// Most iterations read only a few keys, so the remaining keys are copied only when a key is added or removed ahead of
/// the iterator.
///
/// The store or cache must hold its lock for every call, including calls to a [Walk].
final class SortedKeys {
    /// Limits the iterators that have not copied their keys. Each write checks them all, and they may never be closed.
    private static final int LIVE_WALKS_MAX = 32;

    /// A skip list is used because its iterators tolerate concurrent modification.
    private final NavigableSet<Bytes> keys = new ConcurrentSkipListSet<>();
    private final List<Walk> live = new ArrayList<>();

    void add(Bytes key) {
        beforeChangeOf(key);
        keys.add(key);
    }

    void remove(Bytes key) {
        beforeChangeOf(key);
        keys.remove(key);
    }

    private void beforeChangeOf(Bytes key) {
        for (int i = live.size() - 1; i >= 0; i--) {
            if (live.get(i).isAhead(key)) live.remove(i).copyRest();
        }
    }

    /// Opens an iterator over a range of keys.
    ///
    /// @param from the inclusive lower bound, or null for none
    /// @param to the upper bound, or null for none
    Walk walk(Bytes from, Bytes to, boolean toIncluded, boolean backwards) {
        NavigableSet<Bytes> part = keys;
        if (from != null) part = part.tailSet(from, true);
        if (to != null) part = part.headSet(to, toIncluded);
        if (live.size() == LIVE_WALKS_MAX) live.removeFirst().copyRest();
        Walk walk = new Walk(backwards ? part.descendingIterator() : part.iterator(), backwards ? from : to, backwards);
        live.add(walk);
        return walk;
    }

    /// The keys of a range, as they were when it was opened.
    final class Walk {
        private final Bytes end;
        private final Comparator<Bytes> order;
        private Iterator<Bytes> rest;
        /// The next key, or null at the end. It is read ahead, so changes up to this key do not affect the iteration.
        private Bytes next;

        private Walk(Iterator<Bytes> keys, Bytes end, boolean backwards) {
            this.rest = keys;
            this.end = end;
            this.order = backwards ? Comparator.reverseOrder() : Comparator.naturalOrder();
            this.next = keys.hasNext() ? keys.next() : null;
        }

        /// @return null at the end
        Bytes take() {
            Bytes taken = next;
            if (rest.hasNext()) next = rest.next();
            else close();
            return taken;
        }

        private boolean isAhead(Bytes key) {
            return next != null && order.compare(key, next) > 0 && (end == null || order.compare(key, end) <= 0);
        }

        private void copyRest() {
            List<Bytes> copy = new ArrayList<>();
            rest.forEachRemaining(copy::add);
            rest = copy.iterator();
        }

        void close() {
            live.remove(this);
            rest = Collections.emptyIterator();
            next = null;
        }
    }
}
