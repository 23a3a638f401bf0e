package moldau.http;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import moldau.base.audit.Actor;
import moldau.base.audit.Audit;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Outcome;
import moldau.base.audit.Resource;
import org.eclipse.jetty.server.Request;

/// What the audit log is told of one HTTP request. The entry is made when the response's status is decided, so a
/// stream has its entry when it begins. Neither the query nor a body gets into it.
///
/// ```text
///   a change                                  has an entry, unless it succeeds and has one where it is stored
///   a read or write of records                has one the first time on its connection
///   any other request                         has one if it is refused with 401 or 403
/// ```
public final class CallAudit {
    private static final ScopedValue<CallAudit> CURRENT = ScopedValue.newInstance();
    private static final String USES = CallAudit.class.getName();
    /// How many distinct audited reads and writes a connection remembers. At this limit it forgets all, and they are
    /// audited again.
    private static final int USES_MAX = 16;

    private final Request request;
    private final Audit audit;
    private final ReverseProxies proxies;
    private BooleanSupplier brokersKnowCaller = () -> false;
    private String service;
    private String principal = "";
    private String route;
    private Activity activity = Activity.ACCESS;
    private Resource resource = Resource.CLUSTER;
    private boolean onlyIfFailed;
    private boolean isLeftToBrokers;
    private boolean isRecorded;

    CallAudit(Request request, ServiceContext context) {
        this.request = request;
        this.audit = context.audit();
        this.proxies = context.proxies();
        this.service = context.service();
    }

    /// Returns the audit state of the request that this thread is handling, or null if there is none.
    public static CallAudit current() {
        return CURRENT.isBound() ? CURRENT.get() : null;
    }

    void during(ScopedValue.CallableOp<Void, Exception> answer) throws Exception {
        ScopedValue.where(CURRENT, this).call(answer);
    }

    /// @param pattern null if the route stands for many paths
    void routed(String pattern, Map<String, String> parts) {
        route = pattern;
        if (parts.get("topic") instanceof String topic) resource = Resource.topic(topic);
        else if (parts.get("group") instanceof String group) resource = Resource.group(group);
    }

    /// Names the service, where one listener has two.
    public void through(String name) {
        service = name;
    }

    /// Says who is calling.
    ///
    /// @param user empty for an anonymous caller
    public void caller(String user) {
        principal = "User:" + (user.isEmpty() ? "ANONYMOUS" : user);
    }

    public Actor actor() {
        return new Actor(principal, proxies.caller(request).replace("[", "").replace("]", ""), service, "",
                Objects.requireNonNullElse(request.getHeaders().get("User-Agent"), ""));
    }

    /// @param mechanism such as `password`
    public void loggedIn(String user, String mechanism) {
        caller(user);
        audit.record(AuditEntry.login(actor(), mechanism, Outcome.SUCCESS));
    }

    /// Records a failed login. The request's error response then gets no second audit entry.
    ///
    /// @param user the name that was claimed; empty if there is none
    /// @param why must not quote a password or a token
    public void loginFailed(String user, String mechanism, String why) {
        isRecorded = true;
        audit.record(AuditEntry.login(actor().withPrincipal(user.isEmpty() ? "" : "User:" + user), mechanism,
                Outcome.denied(why)));
    }

    /// Records a logout. Call [#caller] first.
    public void loggedOut() {
        audit.record(new AuditEntry(actor(), Activity.LOGOUT, "logout", Resource.CLUSTER, Outcome.SUCCESS));
    }

    /// The request changes what its path names, or else the cluster.
    ///
    /// @throws Refusal while changes are refused
    void changes() {
        activity = Activity.UPDATE;
        if (audit.refusesChanges()) throw new Refusal(503, Audit.REFUSAL);
    }

    /// Says more exactly what the request changes.
    public void changes(Activity how, Resource what) {
        assert how.isChange() : how;
        activity = how;
        resource = what;
    }

    /// Like [#changes(Activity, Resource)], but audits only a failure. The component that stores the change audits its
    /// success.
    public void attempts(Activity how, Resource what) {
        changes(how, what);
        onlyIfFailed = true;
    }

    /// @param isSo whether a broker's entry would have the caller's name and address
    void brokersKnowCaller(BooleanSupplier isSo) {
        brokersKnowCaller = isSo;
    }

    /// Leaves the audit of a successful change to the broker that handles the Kafka request, provided that its entry
    /// would name the caller. The request is then recorded as an access, so that its route can be searched for and the
    /// change counts once.
    void leaveToBrokers() {
        isLeftToBrokers = audit.isOn() && brokersKnowCaller.getAsBoolean();
    }

    /// Suppresses the audit entry for a refused request that a page sends automatically, without an action of the user.
    public void expectedRefusal() {
        isRecorded = true;
    }

    /// The request turns out to be a dry run.
    public void changesNothing() {
        activity = Activity.ACCESS;
    }

    /// The request reads records of the topic or for the group that its path names.
    public void reads() {
        activity = Activity.READ;
    }

    /// The request writes records to the topic that its path names, or moves its own consumer in that group.
    public void writes() {
        activity = Activity.WRITE;
    }

    /// Names the resource, where the path does not.
    public void about(Resource what) {
        resource = what;
    }

    /// Writes the request's audit entry, if it needs one. Only the first call has an effect.
    ///
    /// @param status 0 if the caller has gone without a response
    void answered(int status) {
        if (isRecorded || !audit.isOn()) return;
        isRecorded = true;
        Outcome outcome = outcome(status);
        String operation = request.getMethod() + " " + (route != null ? route : Request.getPathInContext(request));
        boolean isSuccess = outcome.status() == Outcome.Status.SUCCESS;
        boolean isDue = outcome.status() == Outcome.Status.DENIED || switch (activity) {
            case ACCESS -> false;
            case READ, WRITE -> isFirstUse(List.of(principal, operation, resource, isSuccess));
            default -> !isSuccess || !onlyIfFailed;
        };
        Activity recorded = isLeftToBrokers && isSuccess && activity.isChange() ? Activity.ACCESS : activity;
        if (isDue) audit.record(new AuditEntry(actor(), recorded, operation, resource, outcome));
    }

    private static Outcome outcome(int status) {
        if (status == 0) return Outcome.unknown("the caller went away before the response");
        // After an error of the server, such as a timeout, a change may still take effect.
        Outcome.Status kind = status < 400 ? Outcome.Status.SUCCESS : status >= 500 ? Outcome.Status.UNKNOWN
                : status == 401 || status == 403 ? Outcome.Status.DENIED : Outcome.Status.FAILURE;
        return new Outcome(kind, Integer.toString(status), "");
    }

    /// Whether this connection makes this read or write for the first time. No lock is needed, because its requests are
    /// sequential. `use` includes the principal, because a reverse proxy sends many users' requests over one
    /// connection.
    @SuppressWarnings("unchecked")
    private boolean isFirstUse(List<?> use) {
        var uses = (Set<List<?>>) request.getConnectionMetaData().getAttribute(USES);
        if (uses == null || uses.size() >= USES_MAX) {
            uses = new HashSet<>();
            request.getConnectionMetaData().setAttribute(USES, uses);
        }
        return uses.add(use);
    }
}
