package moldau.streams.state;

import moldau.streams.processor.StateStore;

/// A session store that keeps each aggregate with headers.
public interface SessionStoreWithHeaders<K, AGG>
        extends StateStore, SessionStore<K, AggregationWithHeaders<AGG>> {}
