package moldau.http;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.KafkaException;
import moldau.registry.rule.RegistryError;
import moldau.wire.Errors;
import org.eclipse.jetty.http.HttpException;

/// A request that is refused, in words for the person in front of the page.
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;

    /// @param status of HTTP, 400 or more
    public Refusal(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    /// What a caller is told of a failure that is expected: of the request, of the cluster, or of the registry.
    ///
    /// @return null if the failure is a bug
    public static Refusal of(Throwable failure) {
        return switch (failure) {
            case Refusal e -> e;
            case Refused e -> new Refusal(status(e), e.words());
            case Unreachable e -> new Refusal(503, e.getMessage());
            case RecordTooLarge e -> new Refusal(RecordTooLarge.STATUS, e.getMessage());
            // That another registry wants a password does not end the session here.
            case RegistryError e ->
                    new Refusal(e.status() == 401 ? 403 : e.status() >= 500 ? 503 : e.status(), e.getMessage());
            case HttpException e -> new Refusal(e.getCode(), e.getReason());
            case IllegalArgumentException e -> new Refusal(400, e.getMessage());
            case InterruptedException _ -> new Refusal(503, "the node is shutting down");
            // The client has reported its own failure, and the next request gets a new one.
            case KafkaException e -> new Refusal(503, e.getMessage());
            case ExecutionException _, CompletionException _ -> of(failure.getCause());
            case null, default -> null;
        };
    }

    private static int status(Refused e) {
        return switch (e.code()) {
            // Whoever was let in before is not any more.
            case Errors.SASL_AUTHENTICATION_FAILED -> e.isByTls() ? 503 : 401;
            case Errors.TOPIC_AUTHORIZATION_FAILED, Errors.GROUP_AUTHORIZATION_FAILED,
                Errors.CLUSTER_AUTHORIZATION_FAILED, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED -> 403;
            default -> 409;
        };
    }

    public int status() {
        return status;
    }
}
