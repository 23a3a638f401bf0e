package moldau.registry.store;

import java.util.List;

/// The outcome of a registry request: the records to append to `_schemas`, if any, and the result to return once they
/// are committed.
public record Ruling<T>(List<SchemaRecord> records, T answer) {}
