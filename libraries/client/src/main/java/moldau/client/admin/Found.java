package moldau.client.admin;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionException;
import moldau.client.common.KafkaFuture;

/// Splits the future of a listing into the `valid()` and `errors()` futures of its result, neither of which fails.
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
