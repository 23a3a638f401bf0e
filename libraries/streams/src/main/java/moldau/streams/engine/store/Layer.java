package moldau.streams.engine.store;

import moldau.streams.processor.StateStore;

/// A store around another one, which is asked for all that this one does not do itself.
interface Layer extends DelegatingStore {
    StateStore inner();

    @Override
    default StateStore lifecycle() {
        return inner();
    }
}
