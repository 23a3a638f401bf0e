package moldau.server.audit;

import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.Locale;
import java.util.regex.Pattern;
import moldau.base.audit.Actor;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Outcome;
import moldau.base.audit.Resource;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/// Writes an entry as one line of JSON in the Open Cybersecurity Schema Framework, version 1.3.0. Logins are of its
/// class Authentication, the log's start and stop of Application Lifecycle, and all else of API Activity.
final class Ocsf {
    private static final String SCHEMA_VERSION = "1.3.0";
    private static final int OTHER = 99;
    /// Only ASCII is written, so that no name can end a line or steer a terminal, whatever reads the file.
    private static final JsonFactory JSON = JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    /// The beginning of a line that [#write] makes of a change that has, or may have, taken effect.
    private static final Pattern CHANGE =
            Pattern.compile("\\{[^{]*\"type_uid\":60030[134],[^{]*?\"severity_id\":1,\"status_id\":[01],");

    private enum EventClass {
        AUTHENTICATION(3002, "Authentication"), LIFECYCLE(6002, "Application Lifecycle"), API(6003, "API Activity");

        final int uid;
        final String text;

        EventClass(int uid, String text) {
            this.uid = uid;
            this.text = text;
        }
    }

    private record Type(EventClass of, int activityId, String activity) {}

    private final int node;
    private final String release;

    Ocsf(int node, String release) {
        this.node = node;
        this.release = release;
    }

    /// Does not parse the line, because whole files are searched in this way.
    static boolean isChange(String line) {
        return CHANGE.matcher(line).lookingAt();
    }

    private static Type type(Activity activity) {
        return switch (activity) {
            case LOGIN -> new Type(EventClass.AUTHENTICATION, 1, "Logon");
            case LOGOUT -> new Type(EventClass.AUTHENTICATION, 2, "Logoff");
            case START -> new Type(EventClass.LIFECYCLE, 3, "Start");
            case STOP -> new Type(EventClass.LIFECYCLE, 4, "Stop");
            case CREATE -> new Type(EventClass.API, 1, "Create");
            case READ -> new Type(EventClass.API, 2, "Read");
            case UPDATE -> new Type(EventClass.API, 3, "Update");
            case DELETE -> new Type(EventClass.API, 4, "Delete");
            case WRITE -> new Type(EventClass.API, OTHER, "Write");
            case ACCESS -> new Type(EventClass.API, OTHER, "Access");
        };
    }

    void write(TimedEntry timed, ByteArrayOutputStream out) {
        AuditEntry entry = timed.entry();
        Type type = type(entry.activity());
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), out)) {
            json.writeStartObject().writeNumberProperty("time", timed.wallMs())
                    .writeStringProperty("time_dt", Instant.ofEpochMilli(timed.wallMs()).toString())
                    .writeNumberProperty("category_uid", type.of.uid / 1000)
                    .writeNumberProperty("class_uid", type.of.uid).writeStringProperty("class_name", type.of.text)
                    .writeNumberProperty("activity_id", type.activityId)
                    .writeStringProperty("activity_name", type.activity)
                    .writeNumberProperty("type_uid", type.of.uid * 100 + type.activityId);
            if (timed.count() > 1) json.writeNumberProperty("count", timed.count());
            outcome(json, entry.outcome());
            switch (type.of) {
                case AUTHENTICATION -> login(json, entry);
                case API -> call(json, entry);
                case LIFECYCLE -> product(json, "app");
            }
            json.writeObjectPropertyStart("metadata").writeStringProperty("version", SCHEMA_VERSION)
                    .writeStringProperty("log_name", "audit-" + node)
                    .writeArrayPropertyStart("profiles").writeString("datetime").writeEndArray();
            product(json, "product");
            json.writeEndObject().writeEndObject();
        }
        out.write('\n');
    }

    private void product(JsonGenerator json, String property) {
        json.writeObjectPropertyStart(property).writeStringProperty("name", "Moldau")
                .writeStringProperty("vendor_name", "Moldau").writeStringProperty("version", release).writeEndObject();
    }

    /// OCSF has no status for a refusal, so it is a failure whose detail begins with `denied`.
    private static void outcome(JsonGenerator json, Outcome outcome) {
        boolean isDenied = outcome.status() == Outcome.Status.DENIED;
        int id = switch (outcome.status()) {
            case UNKNOWN -> 0;
            case SUCCESS -> 1;
            case FAILURE, DENIED -> 2;
        };
        json.writeNumberProperty("severity_id", isDenied ? 2 : 1).writeNumberProperty("status_id", id)
                .writeStringProperty("status", id == 0 ? "Unknown" : id == 1 ? "Success" : "Failure");
        optional(json, "status_code", outcome.code());
        optional(json, "status_detail",
                !isDenied ? outcome.reason() : outcome.reason().isEmpty() ? "denied" : "denied: " + outcome.reason());
    }

    private void login(JsonGenerator json, AuditEntry entry) {
        user(json, entry.actor());
        if (entry.activity() == Activity.LOGIN) {
            json.writeNumberProperty("auth_protocol_id", OTHER).writeStringProperty("auth_protocol", entry.operation());
        }
        json.writeObjectPropertyStart("service").writeStringProperty("name", entry.actor().service()).writeEndObject();
        parties(json, entry.actor());
    }

    private void call(JsonGenerator json, AuditEntry entry) {
        parties(json, entry.actor());
        json.writeObjectPropertyStart("api").writeStringProperty("operation", entry.operation())
                .writeObjectPropertyStart("service").writeStringProperty("name", entry.actor().service())
                .writeEndObject().writeEndObject();
        Resource resource = entry.resource();
        json.writeArrayPropertyStart("resources").writeStartObject().writeStringProperty("type", resource.type())
                .writeStringProperty("name", resource.name());
        if (!resource.details().isEmpty()) {
            json.writeObjectPropertyStart("data");
            resource.details().forEach(json::writeStringProperty);
            json.writeEndObject();
        }
        json.writeEndObject().writeEndArray();
    }

    private void parties(JsonGenerator json, Actor actor) {
        json.writeObjectPropertyStart("actor");
        user(json, actor);
        optional(json, "app_name", actor.client());
        json.writeEndObject().writeObjectPropertyStart("src_endpoint");
        // The address of an IPv6 link has a zone, which is no part of an IP address.
        if (actor.address().isEmpty()) json.writeStringProperty("name", "node-" + node);
        else json.writeStringProperty("ip", actor.address().replaceFirst("%.*", "").toLowerCase(Locale.ROOT));
        json.writeEndObject().writeObjectPropertyStart("dst_endpoint").writeStringProperty("name", "node-" + node);
        optional(json, "svc_name", actor.listener());
        json.writeEndObject();
    }

    private static void user(JsonGenerator json, Actor actor) {
        json.writeObjectPropertyStart("user")
                .writeStringProperty("name", actor.principal().isEmpty() ? "unknown" : actor.principal())
                .writeEndObject();
    }

    private static void optional(JsonGenerator json, String property, String text) {
        if (!text.isEmpty()) json.writeStringProperty(property, text);
    }
}
