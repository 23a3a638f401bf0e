package org.apache.kafka.common.security.oauthbearer.internals.secured;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.net.ssl.SSLSocketFactory;
import moldau.swap.base.settings.SecuritySettings;
import moldau.swap.base.settings.Settings;
import moldau.swap.base.tls.TlsIdentity;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/// Reads the credentials and the `ssl.` settings for a token endpoint. See [ConfigurationUtils].
public final class JaasOptionsUtils {
    private final Map<String, Object> options;

    public JaasOptionsUtils(Map<String, Object> options) {
        this.options = options;
    }

    public String validateString(String name) {
        return validateString(name, true);
    }

    public String validateString(String name, boolean isRequired) {
        return new ConfigurationUtils(options).validateString(name, isRequired);
    }

    public boolean shouldCreateSSLSocketFactory(URL url) {
        return url.getProtocol().equalsIgnoreCase("https");
    }

    public SSLSocketFactory createSSLSocketFactory() {
        try {
            Settings settings = Settings.parse(
                    SecuritySettings.TABLE, ConfigDef.convertToStringMapWithPasswordValues(options)).orThrow();
            return TlsIdentity.read(settings, JaasOptionsUtils::file, TlsIdentity.ClientCertificate.NONE).sockets();
        } catch (IllegalArgumentException | UncheckedIOException wrong) {
            throw new ConfigException("The TLS settings for the token endpoint are invalid: " + wrong.getMessage());
        }
    }

    private static byte[] file(String path) {
        try {
            return Files.readAllBytes(Path.of(path));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
