package moldau.client.common.security.oauthbearer;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.base.fault.WebFault;
import moldau.base.os.LibraryWorld;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import moldau.client.common.config.ConfigDef;
import moldau.client.common.config.ConfigException;
import moldau.wire.sasl.TokenSource;

/// Gets tokens from `sasl.oauthbearer.token.endpoint.url`, which names an issuer or a file.
public class DefaultJwtRetriever implements JwtRetriever {
    private LibraryWorld world;
    private TokenSource source;

    @Override
    public void configure(Map<String, ?> configs, String saslMechanism, List<AppConfigurationEntry> jaasConfigEntries) {
        Map<String, String> options = jaasConfigEntries.isEmpty() ? Map.of()
                : ConfigDef.convertToStringMapWithPasswordValues(jaasConfigEntries.getFirst().getOptions());
        world = new LibraryWorld("moldau-tokens");
        try {
            source = TokenSource.of(world, Settings.parse(SecuritySettings.TABLE,
                    ConfigDef.convertToStringMapWithPasswordValues(configs)).orThrow(), options);
        } catch (IllegalArgumentException wrong) {
            world.close();
            world = null;
            throw new ConfigException(wrong.getMessage());
        }
    }

    @Override
    public String retrieve() throws JwtRetrieverException {
        if (source == null) throw new IllegalStateException("Call configure() before asking for a token.");
        try {
            return source.token();
        } catch (Malformed | DiskFault | WebFault none) {
            throw new JwtRetrieverException(none.getMessage(), none);
        }
    }

    @Override
    public void close() throws IOException {
        if (world != null) world.close();
        world = null;
    }
}
