package moldau.streams.query;

/// A query of a store, with a result of type `R`. Each store supports certain types of queries.
public interface Query<R> {}
