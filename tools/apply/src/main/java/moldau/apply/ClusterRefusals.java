package moldau.apply;

import java.util.stream.IntStream;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.records.subject.RegistryError;
import moldau.wire.Errors;

/// Classifies the errors that a cluster or a schema registry returns.
public final class ClusterRefusals {
    private ClusterRefusals() {}

    static boolean isDenial(Throwable refusal) {
        return lacksPermission(refusal) || refusal instanceof RegistryError it && it.status() == 401
                || hasCode(refusal, Errors.SASL_AUTHENTICATION_FAILED);
    }

    /// Whether the user has logged in, and may not do this.
    static boolean lacksPermission(Throwable refusal) {
        return refusal instanceof RegistryError it && it.status() == 403
                || hasCode(refusal, Errors.CLUSTER_AUTHORIZATION_FAILED, Errors.TOPIC_AUTHORIZATION_FAILED,
                        Errors.GROUP_AUTHORIZATION_FAILED);
    }

    /// Whether somebody else may just have made the same change.
    static boolean isRace(Throwable refusal) {
        return refusal instanceof RegistryError it && it.code() == RegistryError.SUBJECT_DELETED
                || hasCode(refusal, Errors.TOPIC_ALREADY_EXISTS, Errors.INVALID_PARTITIONS,
                        Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.RESOURCE_NOT_FOUND);
    }

    static boolean isThrottling(Throwable refusal) {
        return hasCode(refusal, Errors.THROTTLING_QUOTA_EXCEEDED);
    }

    /// Whether a retry may succeed, for example after more nodes have started.
    public static boolean isTemporary(Throwable refusal) {
        return switch (refusal) {
            case Unreachable _ -> true;
            case Refused it -> Errors.retriable(it.code()) || it.code() == Errors.INVALID_REPLICATION_FACTOR;
            case RegistryError it -> it.status() >= 500;
            case null -> false;
            default -> isTemporary(refusal.getCause());
        };
    }

    private static boolean hasCode(Throwable refusal, int... codes) {
        return refusal instanceof Refused it && IntStream.of(codes).anyMatch(each -> each == it.code());
    }
}
