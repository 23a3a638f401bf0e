package moldau.client.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import moldau.client.common.KafkaFuture;
import moldau.client.common.acl.AclBinding;
import moldau.client.common.acl.AclBindingFilter;
import moldau.client.common.errors.ApiException;

/// The result of [Admin#deleteAcls].
public class DeleteAclsResult {
    private final Map<AclBindingFilter, KafkaFuture<FilterResults>> futures;

    DeleteAclsResult(Map<AclBindingFilter, KafkaFuture<FilterResults>> futures) {
        this.futures = futures;
    }

    /// The result of deleting one ACL.
    ///
    /// @param exception null on success
    public record FilterResult(AclBinding binding, ApiException exception) {}

    /// The ACLs that one filter matched.
    public record FilterResults(List<FilterResult> values) {}

    public Map<AclBindingFilter, KafkaFuture<FilterResults>> values() {
        return futures;
    }

    /// Returns all ACLs that were deleted.
    public KafkaFuture<Collection<AclBinding>> all() {
        return Answers.together(futures).thenApply(all -> {
            var deleted = new ArrayList<AclBinding>();
            for (FilterResults each : all.values()) {
                for (FilterResult one : each.values()) {
                    if (one.exception() != null) throw one.exception();
                    deleted.add(one.binding());
                }
            }
            return deleted;
        });
    }
}
