package moldau.broker.api;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/// The registered schema ids, for topics that require them. The broker does not read the registry itself: the code that
/// starts the node supplies a [Source]. Thread-safe.
public final class SchemaIds {
    /// No method blocks.
    public interface Source {
        /// Whether the id is among the schemas read so far.
        boolean has(int id);

        /// Whether the GUID is among the schemas read so far. It is false for a source that does not support GUIDs.
        default boolean has(UUID guid) {
            return false;
        }

        /// Completes when all schemas that were registered before this call have been read.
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
