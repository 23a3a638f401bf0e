package moldau.streams.engine.store;

import moldau.streams.processor.StateStore;

/// A store that outlives its process. What an abandoned one has on disk may belong to work that was
/// never committed.
public interface Abandoning {
    /// Closes the store without saying that its content is whole.
    void abandon();

    /// Closes any store, however many layers it has.
    static void abandon(StateStore store) {
        if (store instanceof Releasing releasing) releasing.forget();
        StateStore innermost = store;
        while (innermost instanceof Layer layer) innermost = layer.inner();
        if (innermost instanceof Abandoning own) own.abandon();
        else store.close();
    }
}
