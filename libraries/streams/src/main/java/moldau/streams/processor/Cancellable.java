package moldau.streams.processor;

/// What was scheduled, to be taken back.
public interface Cancellable {
    /// Nothing is called any more, from now on.
    void cancel();
}
