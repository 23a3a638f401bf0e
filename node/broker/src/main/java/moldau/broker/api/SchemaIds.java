package moldau.broker.api;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/// The ids of the schema registry, for topics that take no others. A broker does not read the registry: whoever runs
/// it says who does. For any thread.
public final class SchemaIds {
    /// No method blocks.
    public interface Source {
        /// As far as is known.
        boolean has(int id);

        /// As far as is known. A source that knows no GUIDs has none.
        default boolean has(UUID guid) {
            return false;
        }

        /// Completes when all is known that was registered before this call.
        CompletableFuture<?> catchUp();
    }

    private volatile Source source;

    public void answerBy(Source source) {
        this.source = source;
    }

    boolean has(int id) {
        return source != null && source.has(id);
    }

    boolean has(UUID guid) {
        return source != null && source.has(guid);
    }

    CompletableFuture<?> catchUp() {
        return source != null ? source.catchUp()
                : CompletableFuture.failedFuture(new IllegalStateException("this node has no registry"));
    }
}
