package org.apache.kafka.server.authorizer;

import java.util.Optional;
import org.apache.kafka.common.errors.ApiException;

/// The outcome of creating one ACL.
public class AclCreateResult {
    public static final AclCreateResult SUCCESS = new AclCreateResult(null);

    private final ApiException exception;

    public AclCreateResult(ApiException exception) {
        this.exception = exception;
    }

    /// The error, if the ACL was not created.
    public Optional<ApiException> exception() {
        return Optional.ofNullable(exception);
    }
}
