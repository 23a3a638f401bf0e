package moldau.registry.store;

import java.util.List;

/// What is to be written, which may be nothing, and what is answered once it is.
public record Ruling<T>(List<SchemaRecord> records, T answer) {}
