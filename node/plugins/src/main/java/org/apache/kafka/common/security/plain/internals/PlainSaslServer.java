package org.apache.kafka.common.security.plain.internals;

import moldau.broker.plugin.PrincipalMaker;
import moldau.plugins.FinishedLogin;

/// Principal builders, such as Strimzi's, recognize a login with PLAIN by the name of this class.
public final class PlainSaslServer extends FinishedLogin {
    public PlainSaslServer(PrincipalMaker.Context arrival) {
        super(arrival);
    }
}
