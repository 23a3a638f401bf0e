package moldau.s3;

import moldau.base.objectstore.AccessKey;
import moldau.base.objectstore.StoreFault;
import moldau.base.settings.Secret;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/// Gives a bucket's credentials to code that signs requests to another service.
record OwnKeys(AwsCredentialsProvider provider) implements AccessKey.Own {
    @Override
    public AccessKey current() {
        AwsCredentials now;
        try {
            now = provider.resolveCredentials();
        } catch (SdkException | IllegalStateException e) {
            throw new StoreFault("cannot get credentials: " + e.getMessage(), e);
        }
        if (now.accessKeyId() == null) throw new StoreFault("anonymous credentials cannot sign a request", null);
        return new AccessKey(now.accessKeyId(), new Secret(now.secretAccessKey()),
                now instanceof AwsSessionCredentials session ? new Secret(session.sessionToken()) : null);
    }

    @Override
    public void close() {
        if (provider instanceof SdkAutoCloseable closeable) closeable.close();
    }
}
