package moldau.client.common.security.plain;

import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.spi.LoginModule;

/// The login module for PLAIN in `sasl.jaas.config`. The client reads its options directly. Under JAAS, it puts them
/// into the subject.
public class PlainLoginModule implements LoginModule {
    @Override
    public void initialize(
            Subject subject, CallbackHandler callbackHandler, Map<String, ?> sharedState, Map<String, ?> options) {
        if (options.get("username") instanceof String name) subject.getPublicCredentials().add(name);
        if (options.get("password") instanceof String password) subject.getPrivateCredentials().add(password);
    }

    @Override
    public boolean login() {
        return true;
    }

    @Override
    public boolean logout() {
        return true;
    }

    @Override
    public boolean commit() {
        return true;
    }

    @Override
    public boolean abort() {
        return false;
    }
}
