package org.apache.kafka.common.security;

import java.util.List;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import moldau.swap.wire.sasl.Jaas;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;

/// Replaces the internal Apache class through which Spark checks whether the JVM has a JAAS configuration. Confluent's
/// serializers read the credentials for their registry from it.
public final class JaasContext {
    private static final String SECTION = "KafkaClient";

    private final List<AppConfigurationEntry> entries;

    private JaasContext(AppConfigurationEntry... entries) {
        this.entries = List.of(entries);
    }

    /// @param settings parsed ones, whose `sasl.jaas.config` comes before the JVM's configuration
    /// @throws IllegalArgumentException if neither has a login for a client
    public static JaasContext loadClientContext(Map<String, ?> settings) {
        if (settings.get(SaslConfigs.SASL_JAAS_CONFIG) instanceof Password text) {
            Jaas.Entry entry = Jaas.entry(text.value());
            return new JaasContext(new AppConfigurationEntry(
                    entry.module(), AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, entry.options()));
        }
        AppConfigurationEntry[] ofJvm = Configuration.getConfiguration().getAppConfigurationEntry(SECTION);
        if (ofJvm == null) {
            throw new IllegalArgumentException("There is no login: set " + SaslConfigs.SASL_JAAS_CONFIG
                    + ", or give the JVM's configuration of JAAS a section " + SECTION + ".");
        }
        return new JaasContext(ofJvm);
    }

    public String name() {
        return SECTION;
    }

    public List<AppConfigurationEntry> configurationEntries() {
        return entries;
    }
}
