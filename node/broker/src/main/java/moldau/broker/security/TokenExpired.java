package moldau.broker.security;

import moldau.base.fault.Malformed;

/// A token is genuine but too old. The audit log can therefore say whose it is.
public final class TokenExpired extends Malformed {
    private static final long serialVersionUID = 1;

    private final String user;

    public TokenExpired(String user) {
        super("the token has expired");
        this.user = user;
    }

    public String user() {
        return user;
    }
}
