package moldau.client.net;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import javax.security.sasl.RealmCallback;
import moldau.client.common.KafkaException;

/// A login by JAAS modules that are not Kafka's. By Kafka's convention, such a module leaves the user's name among the
/// subject's public credentials, and the password among its private ones.
final class ModuleLogin implements AutoCloseable {
    static final String SECTION = "KafkaClient";

    /// These modules load code from a server that their options name, so a settings file must not be able to use them.
    private static final String DANGEROUS =
            "com.sun.security.auth.module.JndiLoginModule,com.sun.security.auth.module.LdapLoginModule";
    private static final String ALLOWED = "org.apache.kafka.allowed.login.modules";
    private static final String DISALLOWED = "org.apache.kafka.disallowed.login.modules";

    private final LoginContext context;

    /// @param handler answers the modules' callbacks; may be null
    /// @throws KafkaException if the login fails
    ModuleLogin(List<AppConfigurationEntry> entries, CallbackHandler handler) {
        entries.forEach(each -> checkAllowed(each.getLoginModuleName()));
        try {
            context = new LoginContext(SECTION, new Subject(), handler, new Configuration() {
                @Override
                public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                    return entries.toArray(AppConfigurationEntry[]::new);
                }
            });
            context.login();
        } catch (LoginException failed) {
            throw new KafkaException("The login with " + entries.getFirst().getLoginModuleName() + " failed: "
                    + failed.getMessage(), failed);
        }
    }

    private static void checkAllowed(String module) {
        String allowed = System.getProperty(ALLOWED);
        if (allowed == null ? lists(System.getProperty(DISALLOWED, DANGEROUS), module) : !lists(allowed, module)) {
            throw new IllegalArgumentException("The login module " + module + " is not allowed. To allow it, add it to"
                    + " the system property " + ALLOWED + ".");
        }
    }

    private static boolean lists(String modules, String module) {
        return Stream.of(modules.split(",")).map(String::trim).anyMatch(module::equals);
    }

    Subject subject() {
        return context.getSubject();
    }

    /// The user's name and password, as options of Kafka's own modules.
    ///
    /// @throws IllegalArgumentException if the modules left none
    Map<String, String> userOptions() {
        return Map.of("username", user(), "password", password());
    }

    /// Answers a mechanism's callbacks when the program names no handler for them.
    void answer(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback each : callbacks) {
            switch (each) {
                case NameCallback name -> name.setName(user());
                case PasswordCallback password -> password.setPassword(password().toCharArray());
                case RealmCallback realm -> realm.setText(realm.getDefaultText());
                default -> throw new UnsupportedCallbackException(each,
                        "Set sasl.client.callback.handler.class to a class that answers " + each.getClass().getName());
            }
        }
    }

    private String user() {
        return subject().getPublicCredentials(String.class).stream().findFirst()
                .orElseThrow(() -> new IllegalArgumentException("The JAAS login module gave no user name."));
    }

    private String password() {
        return subject().getPrivateCredentials(String.class).stream().findFirst()
                .orElseThrow(() -> new IllegalArgumentException("The JAAS login module gave no password."));
    }

    @Override
    public void close() throws LoginException {
        context.logout();
    }
}
