package moldau.records.format;

import moldau.records.json.FieldSelection;

/// Gives the values of a writer's schema the field names and defaults of a reader's schema. For one thread.
public interface Evolution {
    /// @param value as [ParsedSchema#decode] gives it in the plain spelling
    Object apply(Object value);

    /// Adds the names under which the wanted fields may have been written.
    FieldSelection withSources(FieldSelection wanted);
}
