package moldau.http;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.KafkaException;
import moldau.records.subject.RegistryError;
import moldau.wire.Errors;
import org.eclipse.jetty.http.HttpException;

/// An HTTP error response, with its status and a message for the user.
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;

    /// @param status of HTTP, 400 or more
    public Refusal(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    /// Converts an expected failure of the request, the cluster or the registry into an HTTP error.
    ///
    /// @return null if the failure is a bug
    public static Refusal of(Throwable failure) {
        return switch (failure) {
            case Refusal e -> e;
            case Refused e -> new Refusal(status(e), e.words());
            case Unreachable e -> new Refusal(503, e.getMessage());
            case RecordTooLarge e -> new Refusal(RecordTooLarge.STATUS, e.getMessage());
            // An external registry's 401 becomes 403, because a 401 would end the user's console session.
            case RegistryError e ->
                    new Refusal(e.status() == 401 ? 403 : e.status() >= 500 ? 503 : e.status(), e.getMessage());
            case HttpException e -> new Refusal(e.getCode(), e.getReason());
            case IllegalArgumentException e -> new Refusal(400, e.getMessage());
            case InterruptedException _ -> new Refusal(503, "the node is shutting down");
            // The Kafka client has already reported its failure, and the next request gets a new client.
            case KafkaException e -> new Refusal(503, e.getMessage());
            case ExecutionException _, CompletionException _ -> of(failure.getCause());
            case null, default -> null;
        };
    }

    private static int status(Refused e) {
        return switch (e.code()) {
            // The caller's credentials are no longer valid, unless the failure was in TLS.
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
