package moldau.streams.engine.store;

import moldau.streams.processor.StateStore;

/// A store that wraps another store, and delegates to it by default.
interface Layer extends DelegatingStore {
    StateStore inner();

    @Override
    default StateStore lifecycle() {
        return inner();
    }
}
