package moldau.client.admin;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionException;
import moldau.client.common.KafkaFuture;

/// What a list came to, for those who want what there is of it, and the reason for the rest apart.
final class Found {
    private Found() {}

    static <T> KafkaFuture<Collection<T>> orNone(KafkaFuture<Collection<T>> all) {
        return KafkaFuture.of(all.toCompletionStage().exceptionally(_ -> List.of()));
    }

    static <T> KafkaFuture<Collection<Throwable>> why(KafkaFuture<Collection<T>> all) {
        return KafkaFuture.of(all.toCompletionStage().handle((_, why) -> why == null ? List.of() : List.of(bare(why))));
    }

    private static Throwable bare(Throwable why) {
        return why instanceof CompletionException && why.getCause() != null ? why.getCause() : why;
    }
}
