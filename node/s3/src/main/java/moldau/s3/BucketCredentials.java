package moldau.s3;

import java.nio.file.Path;
import java.time.Duration;
import moldau.base.objectstore.AccessKey;
import moldau.base.objectstore.ObjectStore.Bucket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.utils.SdkAutoCloseable;
import software.amazon.awssdk.utils.SystemSetting;

/// Chooses where the credentials for a bucket come from. The choice is made once, from settings and environment
/// variables, and without a request. The SDK's default chain would try one source after another, and a broker whose
/// own role failed would then silently use the role of its machine.
///
/// The SDK's providers for roles renew their credentials on use, at least a minute before they expire.
final class BucketCredentials {
    private static final Logger LOG = LoggerFactory.getLogger(BucketCredentials.class);
    private static final String PREFIX = "rsm.config.storage.aws.";
    /// By default the SDK uses an instance's credentials until their last second, which is too late for a retry.
    private static final Duration LAST_USE = Duration.ofMinutes(1);

    private BucketCredentials() {}

    /// @throws IllegalArgumentException if there is no source, or the source lacks something that it needs
    static AwsCredentialsProvider of(Bucket bucket) {
        if (bucket.keyId() != null) {
            return StaticCredentialsProvider.create(of(new AccessKey(bucket.keyId(), bucket.secret(), bucket.token())));
        }
        if (bucket.credentialsFile() != null) return file(bucket.credentialsFile());
        String provider = bucket.credentialsProvider() == null ? ""
                : bucket.credentialsProvider().substring(bucket.credentialsProvider().lastIndexOf('.') + 1);
        return switch (provider) {
            case "" -> fromEnvironment(bucket, bucket.endpoint() == null);
            case "DefaultCredentialsProvider" -> fromEnvironment(bucket, true);
            case "EnvironmentVariableCredentialsProvider" -> keys();
            case "WebIdentityTokenFileCredentialsProvider", "StsWebIdentityTokenFileCredentialsProvider" ->
                    webIdentity(bucket);
            case "ContainerCredentialsProvider" -> container();
            case "InstanceProfileCredentialsProvider" -> instance();
            case "AnonymousCredentialsProvider" -> AnonymousCredentialsProvider.create();
            default -> throw new IllegalArgumentException(PREFIX + "credentials.provider.class names " + provider
                    + ", which is not supported. Remove the setting, or see the manual's page on tiered storage");
        };
    }

    static AwsCredentials of(AccessKey key) {
        return key.token() == null ? AwsBasicCredentials.create(key.id(), key.secret().reveal())
                : AwsSessionCredentials.create(key.id(), key.secret().reveal(), key.token().reveal());
    }

    /// @param mayBeOnAmazon whether to ask the instance metadata service when no variable names a source
    private static AwsCredentialsProvider fromEnvironment(Bucket bucket, boolean mayBeOnAmazon) {
        if (hasVariable("AWS_ACCESS_KEY_ID") || hasVariable("AWS_SECRET_ACCESS_KEY")) return keys();
        if (isSet(SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE)) return webIdentity(bucket);
        if (isSet(ProfileFileSystemSetting.AWS_SHARED_CREDENTIALS_FILE)) {
            return file(ProfileFileSystemSetting.AWS_SHARED_CREDENTIALS_FILE.getStringValueOrThrow());
        }
        if (hasContainerRole()) return container();
        boolean hasInstance = mayBeOnAmazon || isSet(SdkSystemSetting.AWS_EC2_METADATA_SERVICE_ENDPOINT);
        if (hasInstance && !isInstanceDisabled()) return instance();
        throw new IllegalArgumentException("there are no credentials; set " + PREFIX + "access.key.id and " + PREFIX
                + "secret.access.key, or " + PREFIX + "credentials.file, or AWS_ACCESS_KEY_ID and"
                + " AWS_SECRET_ACCESS_KEY in the environment, or give the broker an IAM role");
    }

    private static AwsCredentialsProvider keys() {
        try {
            return StaticCredentialsProvider.create(
                    EnvironmentVariableCredentialsProvider.create().resolveCredentials());
        } catch (SdkException e) {
            throw new IllegalArgumentException(
                    "there are no credentials; set both AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY", e);
        }
    }

    private static AwsCredentialsProvider file(String path) {
        var file = new CredentialsFile(Path.of(path), value(ProfileFileSystemSetting.AWS_PROFILE, "default"));
        LOG.info("Remote storage uses the credentials in {}", path);
        return file;
    }

    private static AwsCredentialsProvider webIdentity(Bucket bucket) {
        if (!isSet(SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE) || !isSet(SdkSystemSetting.AWS_ROLE_ARN)) {
            throw new IllegalArgumentException("a web identity needs AWS_WEB_IDENTITY_TOKEN_FILE and AWS_ROLE_ARN");
        }
        Duration attempt = Duration.ofMillis(Math.min(bucket.attemptMs(), Integer.MAX_VALUE));
        var connections = new StoreConnections(bucket);
        StsClient tokens = StsClient.builder()
                .region(Region.of(value(SdkSystemSetting.AWS_REGION, bucket.region())))
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .defaultsMode(DefaultsMode.STANDARD)
                .httpClient(connections)
                .overrideConfiguration(it -> it.apiCallTimeout(Duration.ofMillis(bucket.callMs()))
                        .apiCallAttemptTimeout(attempt).defaultProfileFile(noProfiles()))
                .build();
        LOG.info("Remote storage uses the role {} through a web identity",
                SdkSystemSetting.AWS_ROLE_ARN.getStringValueOrThrow());
        return new WebIdentity(
                StsWebIdentityTokenFileCredentialsProvider.builder().stsClient(tokens).build(), tokens, connections);
    }

    /// The S3 client closes its provider of credentials. The SDK's provider does not close a client that it was given,
    /// whose threads would then stay.
    private record WebIdentity(
            StsWebIdentityTokenFileCredentialsProvider provider, StsClient tokens, StoreConnections connections)
            implements AwsCredentialsProvider, SdkAutoCloseable {
        @Override
        public AwsCredentials resolveCredentials() {
            return provider.resolveCredentials();
        }

        @Override
        public void close() {
            provider.close();
            tokens.close();
            connections.close();
        }
    }

    private static boolean hasContainerRole() {
        return isSet(SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI)
                || isSet(SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_FULL_URI);
    }

    private static AwsCredentialsProvider container() {
        if (!hasContainerRole()) {
            throw new IllegalArgumentException("a container role needs AWS_CONTAINER_CREDENTIALS_RELATIVE_URI or"
                    + " AWS_CONTAINER_CREDENTIALS_FULL_URI");
        }
        LOG.info("Remote storage uses the role of this container");
        return ContainerCredentialsProvider.builder().build();
    }

    private static boolean isInstanceDisabled() {
        return SdkSystemSetting.AWS_EC2_METADATA_DISABLED.getStringValueOrThrow().equalsIgnoreCase("true");
    }

    private static AwsCredentialsProvider instance() {
        if (isInstanceDisabled()) {
            throw new IllegalArgumentException("an instance role cannot be used with AWS_EC2_METADATA_DISABLED=true");
        }
        LOG.info("Remote storage uses the role of this EC2 instance");
        return InstanceProfileCredentialsProvider.builder().profileFile(noProfiles()).staleTime(LAST_USE).build();
    }

    /// The files in `~/.aws` belong to a person's tools, and must not change where a broker connects.
    static ProfileFile noProfiles() {
        return ProfileFile.aggregator().build();
    }

    private static boolean isSet(SystemSetting setting) {
        return value(setting, null) != null;
    }

    /// Compose files and charts pass a variable without a value as an empty one.
    private static String value(SystemSetting setting, String otherwise) {
        return setting.getStringValue().filter(value -> !value.isBlank()).orElse(otherwise);
    }

    private static boolean hasVariable(String name) {
        return !System.getenv().getOrDefault(name, "").isBlank();
    }
}
