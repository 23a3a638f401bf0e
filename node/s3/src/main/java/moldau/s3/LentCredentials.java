package moldau.s3;

import java.util.Set;
import java.util.function.Supplier;
import moldau.base.objectstore.AccessKey;
import moldau.base.objectstore.ObjectStore.Operation;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/// Signs each request with the key that a lender has for its object. So one client serves all objects of a bucket, and
/// an upload in parts outlives the key with which it began.
final class LentCredentials implements AwsCredentialsProvider, CallPolicy.Signing {
    /// What object stores say about a key whose time is over.
    private static final Set<String> EXPIRED_CODES =
            Set.of("ExpiredToken", "TokenRefreshRequired", "InvalidToken", "InvalidTokenId", "InvalidAccessKeyId");
    /// The object of the request that this thread makes. Amazon's client does not tell it to a provider.
    private static final ScopedValue<String> LOCATION = ScopedValue.newInstance();

    private final String bucket;
    private final AccessKey.Lender lender;

    LentCredentials(String bucket, AccessKey.Lender lender) {
        this.bucket = bucket;
        this.lender = lender;
    }

    @Override
    public <T> T signed(String key, Supplier<T> request) {
        return ScopedValue.where(LOCATION, location(key)).call(request::get);
    }

    @Override
    public boolean renewsAfter(Operation operation, String key, AwsServiceException refusal) {
        String code = CallPolicy.codeOf(refusal);
        // MinIO may only deny access. Many keys allow no listing, so that refusal is not worth a new one.
        boolean mayBeOver = EXPIRED_CODES.contains(code) || code.equals("AccessDenied") && operation != Operation.LIST;
        if (!mayBeOver) return false;
        lender.hasExpired(location(key));
        return true;
    }

    private String location(String key) {
        return "s3://" + bucket + "/" + key;
    }

    @Override
    public AwsCredentials resolveCredentials() {
        return BucketCredentials.of(lender.keyFor(LOCATION.get()));
    }
}
