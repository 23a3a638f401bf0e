package moldau.client.common.security.plain;

import javax.security.auth.callback.Callback;

/// Asks a broker's handler whether a password is right.
public class PlainAuthenticateCallback implements Callback {
    private final char[] password;
    private boolean authenticated;

    public PlainAuthenticateCallback(char[] password) {
        this.password = password;
    }

    public char[] password() {
        return password;
    }

    public boolean authenticated() {
        return authenticated;
    }

    public void authenticated(boolean authenticated) {
        this.authenticated = authenticated;
    }
}
