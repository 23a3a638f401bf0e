/// Stores and their layers. From the outside in: serdes (`Typed`), cache and changelog (`Caching`), and the bytes, in
/// `Memory` or on `Disk` in RocksDB. Each layer has a class for each kind of store, and one lifecycle that they share.
package moldau.streams.engine.store;
