package moldau.s3;

import java.net.URI;
import java.time.Duration;
import moldau.log.tier.ObjectStore;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.S3Configuration;

/// Sets the client up so that it speaks to the bucket's endpoint and to nobody else. All that it would otherwise find
/// out by itself, from profiles or from a cloud's metadata service, is given: region, credentials and defaults.
public final class S3Buckets implements ObjectStore.Buckets {
    @Override
    public ObjectStore open(ObjectStore.Bucket bucket) {
        Duration attempt = Duration.ofMillis(Math.min(bucket.attemptMs(), Integer.MAX_VALUE));
        S3ClientBuilder client = S3Client.builder()
                .region(Region.of(bucket.region()))
                .credentialsProvider(StaticCredentialsProvider.create(credentials(bucket)))
                .defaultsMode(DefaultsMode.STANDARD)
                .httpClient(UrlConnectionHttpClient.create(new AbortableConnections((int) attempt.toMillis())))
                .overrideConfiguration(it -> it.apiCallTimeout(Duration.ofMillis(bucket.callMs()))
                        .apiCallAttemptTimeout(attempt).defaultProfileFile(ProfileFile.aggregator().build()))
                // Many stores beside Amazon's know neither its newer checksums nor bodies signed chunk by chunk.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(S3Configuration.builder().pathStyleAccessEnabled(bucket.isPathStyle())
                        .chunkedEncodingEnabled(false).build());
        if (bucket.endpoint() != null) client.endpointOverride(URI.create(bucket.endpoint()));
        return new S3Store(client.build(), bucket);
    }

    private static AwsCredentials credentials(ObjectStore.Bucket bucket) {
        if (bucket.keyId() != null) {
            return bucket.token() == null ? AwsBasicCredentials.create(bucket.keyId(), bucket.secret().reveal())
                    : AwsSessionCredentials.create(bucket.keyId(), bucket.secret().reveal(), bucket.token().reveal());
        }
        try {
            return EnvironmentVariableCredentialsProvider.create().resolveCredentials();
        } catch (SdkException e) {
            throw new IllegalArgumentException("there are no credentials; set"
                    + " rsm.config.storage.aws.access.key.id and rsm.config.storage.aws.secret.access.key, or"
                    + " AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY in the environment", e);
        }
    }
}
