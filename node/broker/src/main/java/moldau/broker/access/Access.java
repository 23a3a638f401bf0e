package moldau.broker.access;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import moldau.base.audit.Audit;
import moldau.broker.audit.Changes;
import moldau.broker.connection.ConsoleClient;
import moldau.broker.connection.Request;
import moldau.broker.plugin.RequestAuthorizer;
import moldau.state.access.AclSubject;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.ResourceType;

/// Authorizes the operations of one request, and collects the decisions for logging.
public final class Access {
    private final ClusterImage image;
    private final Policy policy;
    private final RequestAuthorizer judge;
    private final AclSubject subject;
    private final Request request;
    /// Whether allowed operations are logged too. This is false with an authorizer plug-in, which logs them itself.
    private final boolean logsAll;
    /// Null until there is something to report.
    private Decisions decisions;
    /// Whether the request is a read-only one from the console. Pages send those automatically, so denials are not
    /// reported.
    private boolean isQuiet;
    private boolean isReplica;

    /// @param ofPlugin the decisions of the authorizer plug-in; null without one
    public Access(ClusterImage image, Policy policy, Request request, PluginDecisions ofPlugin) {
        this.image = image;
        this.policy = policy;
        this.subject = new AclSubject(request.principal().toString(), request.host(), request.principal().groups());
        this.request = request;
        this.judge = widened(ofPlugin != null ? new DeadLetterAuthorizer(ofPlugin, image)
                : policy.judge(image, subject));
        this.logsAll = ofPlugin == null && Decisions.areAllLogged();
    }

    /// Takes note of the request's body. Must be called before any decision.
    public void about(moldau.wire.message.Request question) {
        isQuiet = ConsoleClient.hasSent(request) && !Changes.isOne(question);
    }

    private RequestAuthorizer widened(RequestAuthorizer usual) {
        return request.isOfNode() ? new NodeWorkAuthorizer(usual) : usual;
    }

    /// Whether the request comes from a node's own client whose principal has `ClusterAction`.
    public boolean isNode() {
        return judge instanceof NodeWorkAuthorizer node && node.hasClusterAction();
    }

    /// Whether a broker asks a controller in its own name, as it does to create internal topics. The broker could
    /// ask in any other name by using an Envelope, so it gains nothing from being trusted here.
    boolean isBrokerAtController() {
        return isAtController() && !request.isEnclosed() && sees(AclOperation.CLUSTER_ACTION);
    }

    /// Asks whether the topic may be read, so that the decision is known when a handler needs it.
    void preauthorize(Uuid topicId) {
        if (image.topic(topicId) instanceof TopicImage topic) readable().mayRead(image, topic.name());
    }

    /// Whether the principal is a super user.
    public boolean isUnbounded() {
        return policy.superUsers().contains(subject.principal());
    }

    /// Whether the request comes from this principal, such as `User:alice`.
    boolean isOf(String principal) {
        return subject.principal().equals(principal);
    }

    /// Lets a broker that repairs its log read every topic in this request, as it could by fetching as a follower.
    ///
    /// @return false if the asker lacks `ClusterAction`
    boolean admitAsReplica() {
        isReplica = sees(AclOperation.CLUSTER_ACTION);
        return isReplica;
    }

    /// Returns a check of which topics the principal may read. It can also be used with later metadata.
    public Request.Readable readable() {
        if (isReplica) return (_, _) -> true;
        if (policy.plugin() != null) {
            return (_, topic) -> judge.allows(AclOperation.READ, ResourceType.TOPIC, topic, true);
        }
        return (now, topic) ->
                widened(policy.judge(now, subject)).allows(AclOperation.READ, ResourceType.TOPIC, topic, true);
    }

    /// Which topics a subscription by regular expression may match for the asker. A plug-in is not asked, because it
    /// may block the coordinator's event loop.
    public BiPredicate<ClusterImage, String> matchable() {
        return (now, topic) -> policy.plugin() != null
                || widened(policy.judge(now, subject)).allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic, false);
    }

    /// Whether the node creates a missing topic when a client asks for its metadata.
    boolean autoCreates() {
        return policy.autoCreates();
    }

    /// Whether the principal has `Create` on the cluster or on this topic.
    public boolean mayCreate(String topic) {
        return sees(AclOperation.CREATE) || sees(AclOperation.CREATE, ResourceType.TOPIC, topic);
    }

    ClusterImage image() {
        return image;
    }

    int version() {
        return request.version();
    }

    /// Whether the request arrived on a controller listener.
    boolean isAtController() {
        return request.listener().controller();
    }

    boolean may(AclOperation operation, ResourceType type, String name) {
        // Read is checked with the same arguments as the handler uses later, so that it finds the plug-in's decision
        // cached.
        if (isQuiet) return judge.allows(operation, type, name, operation == AclOperation.READ);
        if (judge.allows(operation, type, name, true)) return logged(true, operation, type, name);
        decisions().refused(new Decisions.Asked(operation, type, name));
        return false;
    }

    /// As [#may], but a denial is not audited, because the request did not name the resource.
    boolean sees(AclOperation operation, ResourceType type, String name) {
        return logged(judge.allows(operation, type, name, false), operation, type, name);
    }

    private boolean logged(boolean isAllowed, AclOperation operation, ResourceType type, String name) {
        if (logsAll) decisions().decided(new Decisions.Asked(operation, type, name), isAllowed, true);
        return isAllowed;
    }

    boolean may(AclOperation operation) {
        return may(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    boolean sees(AclOperation operation) {
        return sees(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    boolean mayTopic(AclOperation operation, String name) {
        return may(operation, ResourceType.TOPIC, name);
    }

    /// An unknown topic id is not allowed, because a coordinator may know it by the time that it gets the request.
    boolean mayTopic(AclOperation operation, Uuid id) {
        return image.topic(id) instanceof TopicImage topic && mayTopic(operation, topic.name());
    }

    /// For a handler that looks the id up in this same metadata, and so reports an unknown one itself.
    boolean mayTopicIfKnown(AclOperation operation, Uuid id) {
        return image.topic(id) == null || mayTopic(operation, id);
    }

    /// For requests that name a topic in one of both ways, depending on their version.
    boolean mayTopic(AclOperation operation, String name, Uuid id) {
        return id.equals(Uuid.ZERO) ? mayTopic(operation, name) : mayTopic(operation, id);
    }

    /// Returns the error for a topic that is not allowed. Any client may learn that an id does not exist.
    short topicRefusal(Uuid id) {
        boolean isUnknown = !id.equals(Uuid.ZERO) && image.topic(id) == null;
        return isUnknown ? Errors.UNKNOWN_TOPIC_ID : Errors.TOPIC_AUTHORIZATION_FAILED;
    }

    boolean mayGroup(AclOperation operation, String name) {
        return may(operation, ResourceType.GROUP, name);
    }

    boolean mayTransact(AclOperation operation, String id) {
        return may(operation, ResourceType.TRANSACTIONAL_ID, id);
    }

    /// Whether the principal has `Write` on any topic.
    boolean mayWriteAny() {
        return judge.allowsAny(AclOperation.WRITE, ResourceType.TOPIC);
    }

    /// Returns the bits of `operations` (KIP-430) that the principal is authorized for.
    int operations(int operations, ResourceType type, String name) {
        if (operations < 0) return operations;
        int granted = 0;
        for (AclOperation each : AclOperation.values()) {
            int bit = 1 << each.code();
            if ((operations & bit) == 0) continue;
            boolean isAllowed = judge.allows(each, type, name, false);
            if (logsAll) decisions().decided(new Decisions.Asked(each, type, name), isAllowed, false);
            if (isAllowed) granted |= bit;
        }
        return granted;
    }

    /// Returns the authorized entries of `rows`, checking each once.
    ///
    /// @param refused receives an error entry for each unauthorized one
    static <Q, A> List<Q> sift(List<Q> rows, Predicate<Q> may, Function<Q, A> refusal, List<A> refused) {
        var rest = new ArrayList<Q>(rows.size());
        for (Q row : rows) {
            if (may.test(row)) rest.add(row);
            else refused.add(refusal.apply(row));
        }
        return refused.isEmpty() ? rows : rest;
    }

    static <A> List<A> both(List<A> answered, List<A> refused) {
        var all = new ArrayList<A>(answered.size() + refused.size());
        all.addAll(answered);
        all.addAll(refused);
        return all;
    }

    /// Reports what was refused.
    public void report(Audit audit) {
        if (decisions != null) decisions.report(audit);
    }

    /// As [#readable], and reports the refusal of a topic that the request has not named: one of its session.
    public Request.Readable readable(Audit audit) {
        Request.Readable readable = readable();
        if (isQuiet) return readable;
        return (now, topic) -> {
            if (readable.mayRead(now, topic)) return true;
            var asked = new Decisions.Asked(AclOperation.READ, ResourceType.TOPIC, topic);
            if (decisions().refused(asked)) decisions().report(asked, audit);
            return false;
        };
    }

    /// Most requests have nothing to report. A fetch may come here on the event loops of its partitions.
    private synchronized Decisions decisions() {
        if (decisions == null) decisions = new Decisions(request, asked -> policy.verdict(image, subject, asked));
        return decisions;
    }
}
