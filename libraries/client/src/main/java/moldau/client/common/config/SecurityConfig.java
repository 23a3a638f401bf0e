package moldau.client.common.config;

import moldau.base.settings.SecurityKeys;
import moldau.base.settings.SecuritySettings;

/// The name of the setting for Java security providers.
public class SecurityConfig {
    public static final String SECURITY_PROVIDERS_CONFIG = SecurityKeys.SECURITY_PROVIDERS;
    public static final String SECURITY_PROVIDERS_DOC = SecuritySettings.TABLE.get(SECURITY_PROVIDERS_CONFIG).note();
}
