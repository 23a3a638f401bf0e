package moldau.client.common.security.auth;

import java.security.Provider;
import java.util.Map;
import moldau.client.common.Configurable;

/// Creates a Java security provider. Name it in `security.providers`.
public interface SecurityProviderCreator extends Configurable {
    @Override
    default void configure(Map<String, ?> config) {
    }

    Provider getProvider();
}
