package moldau.base.audit;

/// One action on one resource. A request that names several resources has an entry for each, because each has an
/// outcome of its own.
///
/// @param operation a Kafka API such as `CreateTopics`, an HTTP route, or for a login its mechanism
public record AuditEntry(Actor actor, Activity activity, String operation, Resource resource, Outcome outcome) {
    public enum Activity {
        LOGIN, LOGOUT,
        /// Records or secrets were read.
        READ,
        /// Records were written.
        WRITE,
        /// Any other request that changes nothing, and is audited because it was refused.
        ACCESS,
        CREATE, UPDATE, DELETE,
        /// The audit log itself was started or stopped.
        START, STOP;

        public boolean isChange() {
            return this == CREATE || this == UPDATE || this == DELETE;
        }
    }

    public static AuditEntry login(Actor actor, String mechanism, Outcome outcome) {
        return new AuditEntry(actor, Activity.LOGIN, mechanism, Resource.CLUSTER, outcome);
    }

    public AuditEntry withOutcome(Outcome other) {
        return new AuditEntry(actor, activity, operation, resource, other);
    }
}
