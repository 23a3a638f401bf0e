package moldau.broker.mirror;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// Sends requests to the brokers of one cluster, by their ids. Futures fail with a [MirrorFailure].
interface BrokerCalls {
    <A extends Response> CompletableFuture<A> ask(int broker, Request request, int versionMax, Class<A> type);

    default <A extends Response> CompletableFuture<A> ask(int broker, Request request, Class<A> type) {
        return ask(broker, request, Short.MAX_VALUE, type);
    }

    /// Returns the brokers that are believed to run.
    Collection<Integer> brokers();

    /// @return 0 if the topic is not known
    int partitionCount(String topic);

    /// Sends one request over `link`.
    static <A extends Response> CompletableFuture<A> call(Link link, Request request, int versionMax, Class<A> type) {
        return call(reply -> link.ask(request, versionMax, reply), type);
    }

    /// @param send sends one request, whose outcome goes to the reply that it is given
    static <A extends Response> CompletableFuture<A> call(Consumer<Link.Reply> send, Class<A> type) {
        var future = new CompletableFuture<A>();
        send.accept(new Link.Reply() {
            @Override
            public void answered(Response response, int version) {
                future.complete(type.cast(response));
            }

            @Override
            public void unanswered(Silence why) {
                future.completeExceptionally(new MirrorFailure(why));
            }
        });
        return future;
    }
}
