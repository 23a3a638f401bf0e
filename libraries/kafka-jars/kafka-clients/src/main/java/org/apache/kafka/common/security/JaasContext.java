package org.apache.kafka.common.security;

import java.util.Map;
import javax.security.auth.login.Configuration;
import moldau.swap.wire.sasl.Jaas;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;

/// The inside of Apache's client by which Spark asks, before it makes any client, whether the JVM has a login.
public final class JaasContext {
    private static final String SECTION = "KafkaClient";

    private JaasContext() {}

    /// @param settings parsed ones, whose `sasl.jaas.config` comes before the JVM's configuration
    /// @throws IllegalArgumentException if neither has a login for a client
    public static JaasContext loadClientContext(Map<String, ?> settings) {
        if (settings.get(SaslConfigs.SASL_JAAS_CONFIG) instanceof Password text) {
            Jaas.entry(text.value());
        } else if (Configuration.getConfiguration().getAppConfigurationEntry(SECTION) == null) {
            throw new IllegalArgumentException("There is no login: set " + SaslConfigs.SASL_JAAS_CONFIG
                    + ", or give the JVM's configuration of JAAS a section " + SECTION + ".");
        }
        return new JaasContext();
    }

    public String name() {
        return SECTION;
    }
}
