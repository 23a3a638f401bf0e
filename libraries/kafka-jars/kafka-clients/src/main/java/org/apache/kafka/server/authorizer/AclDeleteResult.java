package org.apache.kafka.server.authorizer;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.errors.ApiException;

/// The outcome of deleting the ACLs that match one filter.
public class AclDeleteResult {
    private final ApiException exception;
    private final Collection<AclBindingDeleteResult> found;

    public AclDeleteResult(ApiException exception) {
        this.exception = exception;
        this.found = List.of();
    }

    public AclDeleteResult(Collection<AclBindingDeleteResult> deleteResults) {
        this.exception = null;
        this.found = deleteResults;
    }

    /// The error, if the filter could not be applied.
    public Optional<ApiException> exception() {
        return Optional.ofNullable(exception);
    }

    public Collection<AclBindingDeleteResult> aclBindingDeleteResults() {
        return found;
    }

    /// The outcome for one matching ACL.
    public static class AclBindingDeleteResult {
        private final AclBinding aclBinding;
        private final ApiException exception;

        public AclBindingDeleteResult(AclBinding aclBinding) {
            this(aclBinding, null);
        }

        public AclBindingDeleteResult(AclBinding aclBinding, ApiException exception) {
            this.aclBinding = aclBinding;
            this.exception = exception;
        }

        public AclBinding aclBinding() {
            return aclBinding;
        }

        /// The error, if the ACL was not deleted.
        public Optional<ApiException> exception() {
            return Optional.ofNullable(exception);
        }
    }
}
