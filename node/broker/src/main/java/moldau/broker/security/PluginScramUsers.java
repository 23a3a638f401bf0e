package moldau.broker.security;

import moldau.broker.connection.Credential;
import moldau.broker.plugin.LoginHandler;
import moldau.state.cluster.Scram;
import moldau.wire.ScramMechanism;

/// The SCRAM users that a plug-in knows. They replace those in the metadata, and so do not include delegation tokens.
record PluginScramUsers(LoginHandler handler, ScramUsers builtIn) implements Exchange.Users {
    @Override
    public Scram of(ScramMechanism mechanism, String user) {
        Scram known = handler.credential(user);
        boolean isUsable = known != null && known.iterations() >= ScramMechanism.ITERATIONS_MIN;
        return isUsable ? known : builtIn.decoyCredential(mechanism, user);
    }

    @Override
    public Credential credential(ScramMechanism mechanism, String user, Scram proved) {
        return Credential.LASTING;
    }

    @Override
    public String nonce() {
        return builtIn.nonce();
    }

    @Override
    public Exchange.TokenCredential ofToken(ScramMechanism mechanism, String id) {
        return null;
    }
}
