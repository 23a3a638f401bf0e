package moldau.broker.access;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import moldau.base.Task;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.plugin.PluginAuthorizer;
import moldau.broker.plugin.RequestAuthorizer;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.ResourceType;

/// The decisions of an authorizer plug-in about one request. A plug-in may block, for example on an HTTP call, so it
/// is called off the event loops. Code that needs decisions runs with [#attempt], which collects the missing ones.
/// [#obtain] gets them from the plug-in, and the code runs again, until no decision is missing.
public final class PluginDecisions implements RequestAuthorizer {
    /// @param name null asks about any resource of the type
    private record Question(AclOperation operation, ResourceType type, String name, boolean isNamed) {}

    private final PluginAuthorizer plugin;
    private final Request request;
    private final RequestAuthorizer blocking;
    private final Map<Question, Boolean> known = new ConcurrentHashMap<>();
    private Set<Question> missing = Set.of();
    private volatile boolean isAttempting;

    PluginDecisions(PluginAuthorizer plugin, Request request) {
        this.plugin = plugin;
        this.request = request;
        this.blocking = plugin.judge(request);
    }

    /// Runs code that has no side effects. On the connection's event loop.
    ///
    /// @return the code's result, or null if the code needed a decision that is missing
    public <T> T attempt(Supplier<T> code) {
        missing = new LinkedHashSet<>();
        isAttempting = true;
        try {
            T result = code.get();
            return missing.isEmpty() ? result : null;
        } finally {
            isAttempting = false;
        }
    }

    /// Gets the decisions that the last attempt missed, and then runs `next` on the connection's event loop. If the
    /// plug-in does not answer in time, the connection is closed: clients retry after that, but not after a denial.
    public void obtain(Responder responder, Task next) {
        Set<Question> questions = missing;
        assert !questions.isEmpty() : "nothing to ask about " + request.api();
        plugin.offLoop(request, () -> questions.forEach(this::callAuthorizer))
                .thenAccept(isDone -> request.loop().insist(
                        isDone ? next : () -> responder.close("the authorizer plug-in did not answer in time")));
    }

    @Override
    public boolean allows(AclOperation operation, ResourceType type, String name, boolean isNamed) {
        return name != null && decide(new Question(operation, type, name, isNamed));
    }

    @Override
    public boolean allowsAny(AclOperation operation, ResourceType type) {
        return decide(new Question(operation, type, null, false));
    }

    private boolean decide(Question question) {
        Boolean decision = known.get(question);
        if (decision != null) return decision;
        // This blocks, but only for a topic that SessionTopics could not foresee, such as one created during a fetch.
        if (!isAttempting) return callAuthorizer(question);
        // The result of this attempt is discarded. A yes lets the code go on and show what else it needs.
        missing.add(question);
        return true;
    }

    private boolean callAuthorizer(Question it) {
        boolean decision = it.name == null ? blocking.allowsAny(it.operation, it.type)
                : blocking.allows(it.operation, it.type, it.name, it.isNamed);
        known.put(it, decision);
        return decision;
    }
}
