package moldau.registry.store;

import java.util.Map;
import moldau.registry.json.JsonFields;
import moldau.registry.json.PlainJson;

/// One version of a subject.
///
/// @param isDeleted softly: it is not listed, and records that have its id are still read
public record SubjectVersion(String subject, int version, int id, SchemaDefinition definition, boolean isDeleted) {
    public static SubjectVersion of(JsonFields fields) {
        return new SubjectVersion(fields.text("subject"), fields.number("version"), fields.number("id"),
                SchemaDefinition.of(fields), fields.flag("deleted"));
    }

    public Map<String, Object> json() {
        return definition.into(PlainJson.object("subject", subject, "version", version, "id", id));
    }

    public String context() {
        return SubjectNames.context(subject);
    }

    public SubjectVersion deleted() {
        return new SubjectVersion(subject, version, id, definition, true);
    }

    public boolean refersTo(SubjectVersion other) {
        return definition.references().stream().anyMatch(each -> each.version() == other.version
                && SubjectNames.in(context(), each.subject()).equals(other.subject));
    }
}
