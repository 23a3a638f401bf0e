package moldau.records.subject;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;

/// One version of a subject.
///
/// @param isDeleted softly: it is not listed, and records that have its id are still read
/// @param guid names the schema in all contexts; serializers put it into a header instead of the id
/// @param timestampMs of its record in the topic; [#UNTIMED] if that is not known
public record SubjectVersion(String subject, int version, int id, SchemaDefinition definition, boolean isDeleted,
        UUID guid, long timestampMs) {
    public static final long UNTIMED = -1;

    private static final Pattern GUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    public SubjectVersion(String subject, int version, int id, SchemaDefinition definition, boolean isDeleted) {
        this(subject, version, id, definition, isDeleted, definition.guid(SubjectNames.context(subject)),
                UNTIMED);
    }

    public static SubjectVersion of(JsonFields fields) {
        return of(fields.text("subject"), fields.number("version"), fields, UNTIMED);
    }

    /// A GUID that another registry gave is kept, since records carry it.
    public static SubjectVersion of(String subject, int version, JsonFields fields, long timestampMs) {
        SchemaDefinition definition = SchemaDefinition.of(fields);
        UUID given = fields.all().get("guid") instanceof String text ? guidOrNull(text) : null;
        return new SubjectVersion(subject, version, fields.number("id"), definition, fields.flag("deleted"),
                given == null ? definition.guid(SubjectNames.context(subject)) : given, timestampMs);
    }

    public static UUID guidOrNull(String text) {
        return GUID.matcher(text).matches() ? UUID.fromString(text) : null;
    }

    public Map<String, Object> json() {
        return definition.into(PlainJson.object("subject", subject, "version", version, "id", id));
    }

    public String context() {
        return SubjectNames.context(subject);
    }

    public SubjectVersion deleted() {
        return new SubjectVersion(subject, version, id, definition, true, guid, timestampMs);
    }

    /// The qualified names of the subjects that its references name.
    public List<String> referredSubjects() {
        return definition.references().stream().map(each -> SubjectNames.in(context(), each.subject())).toList();
    }

    public boolean refersTo(SubjectVersion other) {
        return definition.references().stream().anyMatch(each -> each.version() == other.version
                && SubjectNames.in(context(), each.subject()).equals(other.subject));
    }
}
