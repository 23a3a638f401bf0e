package moldau.broker.audit;

import moldau.base.Clock;
import moldau.base.audit.Audit;

/// A node's audit log, and what all its handlers remember for it.
public record NodeAudit(Audit log, OpenChanges changes, FirstUses uses, SchemaWrites schemas) {
    public NodeAudit(Audit log, Clock clock) {
        this(log, new OpenChanges(log, clock), new FirstUses(log), new SchemaWrites(log));
    }
}
