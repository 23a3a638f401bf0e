package moldau.client.common.security.auth;

import java.security.Provider;
import java.util.Map;
import moldau.client.common.Configurable;

/// Makes a provider of Java's security, named by `security.providers`.
public interface SecurityProviderCreator extends Configurable {
    @Override
    default void configure(Map<String, ?> config) {
    }

    Provider getProvider();
}
