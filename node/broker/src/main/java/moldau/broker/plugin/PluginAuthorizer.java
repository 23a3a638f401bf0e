package moldau.broker.plugin;

import java.util.concurrent.CompletableFuture;
import moldau.broker.connection.Request;
import moldau.wire.message.Response;

/// An authorizer plug-in, which keeps its own ACLs. If it fails, access is denied. On any loop.
public interface PluginAuthorizer {
    /// Does not block, but the methods of the judge do: call them from [#offLoop].
    RequestAuthorizer judge(Request request);

    /// Runs questions to a judge on one of the authorizer's threads.
    ///
    /// @return completes on any thread: with true when the questions have run, or with false after a limited time
    CompletableFuture<Boolean> offLoop(Request request, Runnable questions);

    /// Answers CreateAcls, DeleteAcls or DescribeAcls, off the loops.
    ///
    /// @param question the body of `request`
    /// @return never completes exceptionally
    CompletableFuture<Response> administer(Request request, moldau.wire.message.Request question);
}
