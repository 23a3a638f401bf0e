package moldau.broker.plugin;

import moldau.base.fault.Malformed;

/// Credentials are not accepted, although they may be good: the node lacks the issuer's keys, or its plug-in is busy.
/// Other nodes may accept them, and this one may later.
public final class LoginUndecided extends Malformed {
    private static final long serialVersionUID = 1;

    public LoginUndecided(String why) {
        super(why);
    }
}
