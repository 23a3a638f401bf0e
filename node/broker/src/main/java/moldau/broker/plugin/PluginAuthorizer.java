package moldau.broker.plugin;

import java.util.concurrent.CompletableFuture;
import moldau.broker.connection.Request;
import moldau.wire.message.Response;

/// Decides who may do what, by rules that it keeps itself. Where it fails, the answer is no. On any loop.
public interface PluginAuthorizer {
    Judge judge(Request request);

    /// Answers CreateAcls, DeleteAcls or DescribeAcls, off the loops.
    ///
    /// @param question the body of `request`
    /// @return never completes exceptionally
    CompletableFuture<Response> administer(Request request, moldau.wire.message.Request question);
}
