package moldau.broker.access;

import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import moldau.base.Printable;
import moldau.base.audit.Audit;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Outcome;
import moldau.base.audit.Resource;
import moldau.broker.audit.Actors;
import moldau.broker.connection.Request;
import moldau.state.access.Verdict;
import moldau.state.cluster.Acl;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports what was decided about one request: refusals to the audit log, and all of it to `kafka.authorizer.logger`.
/// That logger has Apache Kafka's levels and the form of its lines, because log collectors parse them.
///
/// ```text
///   INFO     denied, and the request named it
///   DEBUG    allowed
///   TRACE    denied, and only left out of a list; or asked only to tell a client its permissions
/// ```
public final class Decisions {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.authorizer.logger");
    /// One request may name any number of resources, and lines are written on its event loop.
    private static final int REFUSALS_MAX = 100;

    record Asked(AclOperation operation, ResourceType type, String name) {}

    private final Request request;
    private final Function<Asked, Verdict> verdicts;
    /// Event loops of partitions add to these while a fetch waits, so this object's lock guards them.
    private final Set<Asked> refusals = new LinkedHashSet<>();
    private int unnamed;

    /// @param verdicts gives null where a plug-in decides
    Decisions(Request request, Function<Asked, Verdict> verdicts) {
        this.request = request;
        this.verdicts = verdicts;
    }

    /// Whether the logger wants more than refusals.
    public static boolean areAllLogged() {
        return LOG.isDebugEnabled();
    }

    /// @param isEvent false for a decision that no request depends on
    void decided(Asked asked, boolean isAllowed, boolean isEvent) {
        if (isAllowed && isEvent) LOG.debug("{}", line(asked, true));
        else if (LOG.isTraceEnabled()) LOG.trace("{}", line(asked, isAllowed));
    }

    /// Notes a refusal for [#report].
    ///
    /// @return whether it is new, and within the limit
    synchronized boolean refused(Asked asked) {
        if (refusals.size() < REFUSALS_MAX) return refusals.add(asked);
        if (!refusals.contains(asked)) unnamed++;
        return false;
    }

    synchronized void report(Audit audit) {
        for (Asked each : refusals) {
            report(each, audit);
            request.watcher().denied(request, each.operation, each.type, String.valueOf(each.name));
        }
        if (unnamed == 0) return;
        LOG.info("{} at {} was denied {} more resources in the same {} request",
                Printable.of(request.principal().toString()), request.host(), unnamed, request.api().apiName());
        record(audit, Activity.ACCESS, Resource.CLUSTER.with("more_resources", unnamed));
    }

    void report(Asked asked, Audit audit) {
        if (LOG.isInfoEnabled()) LOG.info("{}", line(asked, false));
        boolean isOfRecords = asked.type == ResourceType.TOPIC;
        Activity activity = isOfRecords && asked.operation == AclOperation.READ ? Activity.READ
                : isOfRecords && asked.operation == AclOperation.WRITE ? Activity.WRITE : Activity.ACCESS;
        String type = asked.type.name().toLowerCase(Locale.ROOT).replace('_', '-');
        record(audit, activity, new Resource(type, String.valueOf(asked.name)).with("permission", asked.operation));
    }

    private void record(Audit audit, Activity activity, Resource resource) {
        audit.record(new AuditEntry(Actors.of(request), activity, request.api().apiName(), resource,
                Outcome.denied("not authorized")));
    }

    private String line(Asked asked, boolean isAllowed) {
        return "Principal = " + Printable.escape(request.principal().toString()) + " is "
                + (isAllowed ? "Allowed" : "Denied") + " operation = " + asked.operation + " from host = "
                + Printable.escape(request.host()) + " on resource = " + camelCase(asked.type.name()) + ":LITERAL:"
                + Printable.escape(asked.name) + " for request = " + request.api().apiName()
                + " with resourceRefCount = 1 based on rule " + rule(verdicts.apply(asked), isAllowed);
    }

    private static String camelCase(String constant) {
        var text = new StringBuilder();
        for (String word : constant.split("_")) {
            text.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
        }
        return text.toString();
    }

    private static String rule(Verdict verdict, boolean isAllowed) {
        if (verdict == null) return "Plugin";
        // If the ACLs deny what was allowed, NodeWorkAuthorizer has allowed it as a node's own work.
        if (isAllowed && !verdict.isAllowed()) return "NodeWork";
        return switch (verdict.reason()) {
            case SUPER_USER -> "SuperUser";
            case RULE -> "MatchingAcl(acl=" + text(verdict.acl()) + ")";
            default -> isAllowed ? "DefaultAllow" : "DefaultDeny";
        };
    }

    private static String text(Acl acl) {
        return "StandardAcl[resourceType=" + ResourceType.of(acl.resourceType()) + ", resourceName="
                + Printable.escape(acl.resourceName()) + ", patternType=" + PatternType.of(acl.patternType())
                + ", principal=" + Printable.escape(acl.principal()) + ", host=" + Printable.escape(acl.host())
                + ", operation=" + AclOperation.of(acl.operation()) + ", permissionType="
                + AclPermission.of(acl.permissionType()) + "]";
    }
}
