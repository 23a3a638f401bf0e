package moldau.broker.security;

import moldau.base.fault.Malformed;

/// A token is not accepted, although it may be good: the node has no key of the issuer to check it with, as after a
/// start while the identity provider is down. Other nodes may accept it, and this one may later.
public final class IssuerKeysMissing extends Malformed {
    private static final long serialVersionUID = 1;

    IssuerKeysMissing() {
        super("the node could not load the token issuer's keys yet");
    }
}
