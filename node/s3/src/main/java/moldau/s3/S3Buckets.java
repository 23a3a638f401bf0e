package moldau.s3;

import java.net.URI;
import moldau.base.objectstore.AccessKey;
import moldau.base.objectstore.ObjectStore;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.S3Configuration;

/// Sets up the client of a bucket. The region and the defaults are given to the client, so that it does not look for
/// them in profiles or in a cloud's metadata service. [BucketCredentials] chooses the credentials.
public final class S3Buckets implements ObjectStore.Buckets, AccessKey.Uses {
    /// A larger body is sent only when the store has agreed to it. A store that refuses closes the connection without
    /// reading much, and its reason would be lost in the failed write.
    private static final long ASK_FIRST_BYTES = 64 << 10;

    @Override
    public ObjectStore open(ObjectStore.Bucket bucket) {
        URI endpoint = endpoint(bucket.endpoint());
        return open(bucket, endpoint, BucketCredentials.of(bucket), CallPolicy.Signing.ALIKE);
    }

    @Override
    public ObjectStore open(ObjectStore.Bucket bucket, AccessKey.Lender lender) {
        var credentials = new LentCredentials(bucket.name(), lender);
        return open(bucket, endpoint(bucket.endpoint()), credentials, credentials);
    }

    @Override
    public AccessKey.Own ownKeys(ObjectStore.Bucket bucket) {
        return new OwnKeys(BucketCredentials.of(bucket));
    }

    private static ObjectStore open(
            ObjectStore.Bucket bucket, URI endpoint, AwsCredentialsProvider credentials, CallPolicy.Signing signing) {
        var connections = new StoreConnections(bucket);
        S3ClientBuilder client = S3Client.builder()
                .region(Region.of(bucket.region()))
                .endpointOverride(endpoint)
                .credentialsProvider(credentials)
                .defaultsMode(DefaultsMode.STANDARD)
                .httpClient(connections)
                // The CallPolicy repeats calls, and an Exchange has its own timeout.
                .overrideConfiguration(it -> it.retryStrategy(AwsRetryStrategy.doNotRetry())
                        .defaultProfileFile(BucketCredentials.noProfiles()))
                // Many stores beside Amazon's know neither its newer checksums nor bodies signed chunk by chunk.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(S3Configuration.builder().pathStyleAccessEnabled(bucket.isPathStyle())
                        .chunkedEncodingEnabled(false).expectContinueThresholdInBytes(ASK_FIRST_BYTES).build());
        return new S3Store(client.build(), connections, bucket, new CallPolicy(bucket.callMs(), signing));
    }

    /// Amazon's client takes the host from a [URI], which has none if the name contains an underscore.
    ///
    /// @param text null for Amazon's endpoint, which gives null
    private static URI endpoint(String text) {
        if (text == null) return null;
        URI url = URI.create(text);
        if (url.getHost() != null) return url;
        throw new IllegalArgumentException("the endpoint must be a URL such as http://host:port, and its host name"
                + " may have only letters, digits, hyphens and dots, and no underscore");
    }
}
