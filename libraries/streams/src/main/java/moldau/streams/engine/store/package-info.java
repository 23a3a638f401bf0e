/// Stores and their layers. From the outside in: serdes, cache, changelog, and the bytes, in memory
/// or in RocksDB.
package moldau.streams.engine.store;
