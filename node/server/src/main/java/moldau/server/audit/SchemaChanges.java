package moldau.server.audit;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import moldau.base.audit.Actor;
import moldau.base.audit.Audit;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Outcome;
import moldau.base.audit.Resource;
import moldau.http.CallAudit;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;
import moldau.records.subject.RegistryError;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.SchemaStore;

/// Records what a node's schema registry stores, whichever way it came: by the registry's APIs, from the REST proxy
/// or from a mirror. Registering a schema that is already there stores nothing, so it has no entry and is never
/// refused. The text of a schema is left out.
public record SchemaChanges(Audit audit) implements SchemaStore.Watcher {
    private static final List<String> DETAILS = List.of("version", "id", "compatibilityLevel", "mode");
    private static final int TREE_BYTES_MAX = 16 << 20;

    @Override
    public void check() {
        if (CallAudit.current() != null && audit.refusesChanges()) {
            throw new RegistryError(RegistryError.STORE_FAILED, Audit.REFUSAL);
        }
    }

    @Override
    public void sent(List<SchemaRecord> records, boolean isCommitted) {
        if (!audit.isOn()) return;
        Actor actor = CallAudit.current() instanceof CallAudit call ? call.actor() : Actor.node("mirror");
        Outcome outcome = isCommitted ? Outcome.SUCCESS : Outcome.unknown("the write was not confirmed");
        for (SchemaRecord each : records) {
            if (entry(actor, each) instanceof AuditEntry it) audit.record(it.withOutcome(outcome));
        }
    }

    /// Describes a record that a client has produced to the registry's topic, and which may therefore be anything.
    ///
    /// @see moldau.broker.audit.SchemaWrites.Describer#entry
    public static AuditEntry produced(Actor actor, byte[] key, byte[] value) {
        if (PlainJson.treeBytes(key) + (value == null ? 0 : PlainJson.treeBytes(value)) > TREE_BYTES_MAX) {
            throw new IllegalArgumentException("the record is too large to be parsed on an event loop");
        }
        AuditEntry entry = entry(actor, new SchemaRecord(new String(key, StandardCharsets.UTF_8),
                value == null ? null : new String(value, StandardCharsets.UTF_8)));
        // The entry stays in memory until the replicas have the record.
        return entry == null ? null : AuditLog.cut(entry);
    }

    /// @return null if the record changes nothing
    private static AuditEntry entry(Actor actor, SchemaRecord record) {
        JsonFields key = JsonFields.read(record.key());
        boolean isTombstone = record.value() == null;
        JsonFields value = isTombstone ? new JsonFields(Map.of()) : JsonFields.read(record.value());
        Activity change = isTombstone ? Activity.DELETE : Activity.UPDATE;
        Resource subject = subject(key, value);
        return switch (key.text("keytype")) {
            case "SCHEMA" -> isTombstone || value.flag("deleted")
                    ? stored(actor, Activity.DELETE, "DeleteSchema", subject.with("permanent", isTombstone))
                    : stored(actor, Activity.CREATE, "RegisterSchema", subject);
            // Tombstones of these two key types only clean up after a permanent deletion, so they get no entry.
            case "DELETE_SUBJECT" -> isTombstone ? null : stored(actor, Activity.DELETE, "DeleteSubject", subject);
            case "CLEAR_SUBJECT" -> isTombstone ? null
                    : stored(actor, Activity.DELETE, "DeleteSubject", subject.with("permanent", true));
            case "CONFIG" -> stored(actor, change, "AlterSubjectConfig", subject);
            case "MODE" -> stored(actor, change, "AlterSubjectMode", subject);
            case "CONTEXT" -> stored(actor, isTombstone ? change : Activity.CREATE, "AlterContext",
                    new Resource("context", key.text("context")));
            case "NOOP" -> null;
            default -> throw new IllegalArgumentException("the record has an unknown keytype");
        };
    }

    private static AuditEntry stored(Actor actor, Activity activity, String operation, Resource resource) {
        return new AuditEntry(actor, activity, operation, resource, Outcome.SUCCESS);
    }

    private static Resource subject(JsonFields key, JsonFields value) {
        var subject = new Resource("subject", key.text("subject", "<default>"));
        for (String each : DETAILS) {
            // The registry takes the version of a schema from the key.
            Object detail = key.text("keytype").equals("SCHEMA") && each.equals("version") ? key.all().get(each)
                    : value.all().get(each);
            if (detail instanceof String || detail instanceof Number) subject = subject.with(each, detail);
        }
        return subject;
    }
}
