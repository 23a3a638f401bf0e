package moldau.streams.processor;

/// A scheduled punctuation, which can be cancelled.
public interface Cancellable {
    /// Stops all further calls of the punctuator.
    void cancel();
}
