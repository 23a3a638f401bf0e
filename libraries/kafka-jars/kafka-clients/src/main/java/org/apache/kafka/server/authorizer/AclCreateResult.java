package org.apache.kafka.server.authorizer;

import java.util.Optional;
import org.apache.kafka.common.errors.ApiException;

/// What became of one rule that was to be made.
public class AclCreateResult {
    public static final AclCreateResult SUCCESS = new AclCreateResult(null);

    private final ApiException exception;

    public AclCreateResult(ApiException exception) {
        this.exception = exception;
    }

    /// Why it was not made.
    public Optional<ApiException> exception() {
        return Optional.ofNullable(exception);
    }
}
