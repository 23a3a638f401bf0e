package moldau.records.subject;

import java.util.List;
import java.util.UUID;
import moldau.records.format.ParsedSchema;

/// What readers and writers of records ask of a schema registry. Each method may block, and throws a [RegistryError]
/// if the registry refuses or does not answer.
public interface SchemaLookup {
    String LATEST = "latest";

    /// @param version a number, which may be that of a deleted one, or [#LATEST]
    SubjectVersion version(String subject, String version);

    /// @param subject the subject that probably has this id, which selects the context; empty if none is known
    SchemaDefinition byId(int id, String subject);

    SchemaDefinition byGuid(UUID guid);

    int idOf(UUID guid);

    /// The subjects that have a schema, also in a deleted version.
    ///
    /// @param subject as for [#byId]
    List<String> subjectsWith(int id, String subject);

    /// Parses a schema, and fetches its references for that.
    ParsedSchema parse(SchemaDefinition definition, String context);
}
