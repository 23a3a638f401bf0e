package moldau.streams;

import moldau.client.common.header.internals.RecordHeaders;
import moldau.streams.kstream.Windowed;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.query.Position;
import moldau.streams.state.AggregationWithHeaders;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.SessionStore;
import moldau.streams.state.SessionStoreWithHeaders;

/// A view of a session store with headers that hides the headers from a test.
record TestSessionView<K, V>(SessionStoreWithHeaders<K, V> store) implements SessionStore<K, V> {
    @Override
    public String name() {
        return store.name();
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        store.init(context, root);
    }

    @Override
    public void flush() {
        store.flush();
    }

    @Override
    public void close() {
        store.close();
    }

    @Override
    public boolean persistent() {
        return store.persistent();
    }

    @Override
    public boolean isOpen() {
        return store.isOpen();
    }

    @Override
    public Position getPosition() {
        return store.getPosition();
    }

    @Override
    public void put(Windowed<K> session, V aggregate) {
        store.put(session, AggregationWithHeaders.make(aggregate, new RecordHeaders()));
    }

    @Override
    public void remove(Windowed<K> session) {
        store.remove(session);
    }

    @Override
    public V fetchSession(K key, long start, long end) {
        return ValueForm.VALUES.show(store.fetchSession(key, start, end));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> findSessions(K key, long earliestEnd, long latestStart) {
        return ValueForm.VALUES.show(store.findSessions(key, earliestEnd, latestStart));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> findSessions(K keyFrom, K keyTo, long earliestEnd, long latestStart) {
        return ValueForm.VALUES.show(store.findSessions(keyFrom, keyTo, earliestEnd, latestStart));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFindSessions(K key, long earliestEnd, long latestStart) {
        return ValueForm.VALUES.show(store.backwardFindSessions(key, earliestEnd, latestStart));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFindSessions(K keyFrom, K keyTo, long earliestEnd,
            long latestStart) {
        return ValueForm.VALUES.show(store.backwardFindSessions(keyFrom, keyTo, earliestEnd, latestStart));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> findSessions(long earliestEnd, long latestEnd) {
        return ValueForm.VALUES.show(store.findSessions(earliestEnd, latestEnd));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetch(K key) {
        return ValueForm.VALUES.show(store.fetch(key));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetch(K keyFrom, K keyTo) {
        return ValueForm.VALUES.show(store.fetch(keyFrom, keyTo));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetch(K key) {
        return ValueForm.VALUES.show(store.backwardFetch(key));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetch(K keyFrom, K keyTo) {
        return ValueForm.VALUES.show(store.backwardFetch(keyFrom, keyTo));
    }
}
