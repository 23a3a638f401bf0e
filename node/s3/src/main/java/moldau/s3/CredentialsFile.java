package moldau.s3;

import java.io.CharConversionException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import moldau.base.Utf8Text;
import moldau.base.fault.Malformed;
import moldau.base.settings.PropertiesText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileProperty;

/// Credentials in a file that another program replaces. The file has the format of `~/.aws/credentials`, or the
/// properties that Aiven's plug-in reads.
///
/// The file is read for each request, which costs little beside the request. The SDK's own reloading compares
/// modification times, and so misses a file that was prepared earlier and then moved into place.
final class CredentialsFile implements AwsCredentialsProvider {
    private static final Logger LOG = LoggerFactory.getLogger(CredentialsFile.class);
    private static final int BYTES_MAX = 1 << 20;
    private static final String PREFIX = "rsm.config.storage.aws.";

    private final Path path;
    private final String profile;
    private AwsCredentials current;
    private boolean isFailing;

    /// @throws IllegalArgumentException if the file has no credentials now
    CredentialsFile(Path path, String profile) {
        this.path = path;
        this.profile = profile;
        this.current = read();
    }

    /// A file that is missing or incomplete may be in the middle of its replacement, so the last credentials stay.
    @Override
    public synchronized AwsCredentials resolveCredentials() {
        try {
            current = read();
            isFailing = false;
        } catch (IllegalArgumentException e) {
            if (!isFailing) LOG.warn("Remote storage keeps its previous credentials: {}", e.getMessage());
            isFailing = true;
        }
        return current;
    }

    private AwsCredentials read() {
        try (var in = Files.newInputStream(path)) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) throw new IllegalArgumentException(path + " is larger than 1 MiB");
            boolean isProperties = new String(bytes, StandardCharsets.ISO_8859_1).contains(PREFIX);
            return isProperties ? fromProperties(bytes) : fromProfile(Utf8Text.of(bytes));
        } catch (CharConversionException e) {
            throw new IllegalArgumentException(path + " cannot be read: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new IllegalArgumentException(path + " cannot be read: " + e, e);
        }
    }

    private AwsCredentials fromProperties(byte[] file) {
        Map<String, String> all;
        try {
            all = PropertiesText.parse(file);
        } catch (Malformed e) {
            throw new IllegalArgumentException(path + " is not a valid properties file: " + e.getMessage());
        }
        return credentials(all, PREFIX + "access.key.id", PREFIX + "secret.access.key", PREFIX + "session.token");
    }

    private AwsCredentials fromProfile(String text) {
        ProfileFile file;
        try {
            file = ProfileFile.builder().type(ProfileFile.Type.CREDENTIALS).content(text).build();
            file.profiles();
        } catch (RuntimeException _) {
            // The parser's message is left out, because it could quote a secret.
            throw new IllegalArgumentException(path + " is not a valid AWS credentials file");
        }
        Map<String, String> all = file.profile(profile).map(Profile::properties).orElseThrow(() ->
                new IllegalArgumentException(path + " has no profile [" + profile + "]"));
        return credentials(all, ProfileProperty.AWS_ACCESS_KEY_ID, ProfileProperty.AWS_SECRET_ACCESS_KEY,
                ProfileProperty.AWS_SESSION_TOKEN);
    }

    private AwsCredentials credentials(Map<?, ?> all, String idKey, String secretKey, String tokenKey) {
        String id = value(all, idKey);
        String secret = value(all, secretKey);
        String token = value(all, tokenKey);
        if (id.isEmpty() || secret.isEmpty()) {
            throw new IllegalArgumentException(path + " must set " + idKey + " and " + secretKey);
        }
        checkFitsHeader(idKey, id);
        checkFitsHeader(tokenKey, token);
        return token.isEmpty() ? AwsBasicCredentials.create(id, secret)
                : AwsSessionCredentials.create(id, secret, token);
    }

    /// Rejects a value that is invalid in an HTTP header, because the HTTP client's own error would quote the secret.
    private void checkFitsHeader(String key, String value) {
        if (!value.matches("[!-~&&[^\"']]*")) {
            throw new IllegalArgumentException(path + " has quotes, spaces or characters outside ASCII in " + key);
        }
    }

    private static String value(Map<?, ?> all, String key) {
        return all.get(key) instanceof String text ? text.strip() : "";
    }
}
