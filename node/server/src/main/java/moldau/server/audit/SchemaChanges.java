package moldau.server.audit;

import java.util.List;
import java.util.Map;
import moldau.base.audit.Actor;
import moldau.base.audit.Audit;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Outcome;
import moldau.base.audit.Resource;
import moldau.http.CallAudit;
import moldau.registry.json.JsonFields;
import moldau.registry.rule.RegistryError;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.SchemaStore;

/// Records what a node's schema registry stores, whichever way it came: by the registry's APIs, from the REST proxy
/// or from a mirror. Registering a schema that is already there stores nothing, so it has no entry and is never
/// refused. The text of a schema is left out.
public record SchemaChanges(Audit audit) implements SchemaStore.Watcher {
    private static final List<String> DETAILS = List.of("version", "id", "compatibilityLevel", "mode");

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
            JsonFields key = JsonFields.read(each.key());
            JsonFields value = each.value() == null ? new JsonFields(Map.of()) : JsonFields.read(each.value());
            boolean deletes = each.value() == null || value.flag("deleted");
            Activity change = deletes ? Activity.DELETE : Activity.UPDATE;
            Resource subject = subject(key, value);
            AuditEntry entry = switch (key.text("keytype")) {
                case "SCHEMA" -> !deletes ? new AuditEntry(actor, Activity.CREATE, "RegisterSchema", subject, outcome)
                        : new AuditEntry(actor, change, "DeleteSchema", subject.with("permanent", each.value() == null),
                                outcome);
                // The tombstone of this record only tidies up after the versions have been deleted for good.
                case "DELETE_SUBJECT" ->
                        deletes ? null : new AuditEntry(actor, Activity.DELETE, "DeleteSubject", subject, outcome);
                case "CONFIG" -> new AuditEntry(actor, change, "AlterSubjectConfig", subject, outcome);
                case "MODE" -> new AuditEntry(actor, change, "AlterSubjectMode", subject, outcome);
                case "CONTEXT" -> new AuditEntry(actor, deletes ? change : Activity.CREATE, "AlterContext",
                        new Resource("context", key.text("context")), outcome);
                default -> null;
            };
            if (entry != null) audit.record(entry);
        }
    }

    private static Resource subject(JsonFields key, JsonFields value) {
        var subject = new Resource("subject", key.text("subject", "<default>"));
        for (String each : DETAILS) {
            Object detail = value.all().getOrDefault(each, key.all().get(each));
            if (detail != null) subject = subject.with(each, detail);
        }
        return subject;
    }
}
