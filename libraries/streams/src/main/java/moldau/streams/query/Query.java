package moldau.streams.query;

/// A question to a store; `R` is the answer. Stores answer the kinds they know.
public interface Query<R> {}
