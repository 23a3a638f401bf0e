package org.apache.kafka.common.security.oauthbearer.internals;

import moldau.broker.plugin.PrincipalMaker;
import moldau.plugins.FinishedLogin;

/// Principal builders, such as Strimzi's, recognize a login with OAUTHBEARER by the name of this class.
public final class OAuthBearerSaslServer extends FinishedLogin {
    public OAuthBearerSaslServer(PrincipalMaker.Context arrival) {
        super(arrival);
    }
}
