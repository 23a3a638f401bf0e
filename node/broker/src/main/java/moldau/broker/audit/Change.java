package moldau.broker.audit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Outcome;
import moldau.base.audit.Resource;
import moldau.wire.Errors;

/// What a request asked for one resource, and the error code of its response.
record Change(Activity activity, Resource resource, short error) {
    /// Stands for the error code of a resource that the response does not mention.
    static final short UNANSWERED = Errors.REQUEST_TIMED_OUT;

    Outcome outcome() {
        if (error == Errors.NONE) return Outcome.SUCCESS;
        Outcome.Status status = switch (error) {
            case Errors.TOPIC_AUTHORIZATION_FAILED, Errors.GROUP_AUTHORIZATION_FAILED,
                    Errors.CLUSTER_AUTHORIZATION_FAILED, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
                    Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED, Errors.DELEGATION_TOKEN_OWNER_MISMATCH ->
                    Outcome.Status.DENIED;
            // The change may be in a log already, and be committed later.
            case Errors.REQUEST_TIMED_OUT, Errors.NOT_CONTROLLER, Errors.NOT_COORDINATOR,
                    Errors.COORDINATOR_NOT_AVAILABLE, Errors.UNKNOWN_SERVER_ERROR -> Outcome.Status.UNKNOWN;
            default -> Outcome.Status.FAILURE;
        };
        return new Outcome(status, Errors.name(error), "");
    }

    /// The error codes of a response, by the resource that each is about.
    static final class Results {
        private final Map<Object, Short> errors = new HashMap<>();
        private final short ofWhole;

        /// @param ofWhole the error code of the whole response, which counts for each resource
        Results(short ofWhole) {
            this.ofWhole = ofWhole;
        }

        static <A> Results of(List<A> rows, Function<A, Object> key, Function<A, Short> error) {
            var results = new Results(Errors.NONE);
            for (A row : rows) results.put(key.apply(row), error.apply(row));
            return results;
        }

        /// A success wins, so that naming a resource twice cannot hide a change behind a refusal.
        void put(Object key, short error) {
            errors.merge(key, error, (earlier, later) -> earlier == Errors.NONE ? earlier : later);
        }

        void put(Object topic, int partition, short error) {
            put(List.of(topic, partition), error);
        }

        short get(Object key) {
            return errors.getOrDefault(key, ofWhole == Errors.NONE ? UNANSWERED : ofWhole);
        }

        short get(Object topic, int partition) {
            return get(List.of(topic, partition));
        }
    }

    /// Gathers partitions into one change for each resource and error code, with a detail such as `0:12, 1:40`.
    static final class Partitions {
        private final Map<Change, StringJoiner> gathered = new LinkedHashMap<>();
        private final Activity activity;
        private final String detail;

        Partitions(Activity activity, String detail) {
            this.activity = activity;
            this.detail = detail;
        }

        void add(Resource resource, Object partition, short error) {
            gathered.computeIfAbsent(new Change(activity, resource, error), _ -> new StringJoiner(", "))
                    .add(partition.toString());
        }

        List<Change> changes() {
            var changes = new ArrayList<Change>();
            gathered.forEach((it, text) -> changes.add(new Change(activity, it.resource.with(detail, text), it.error)));
            return changes;
        }
    }
}
