package moldau.client.common.security.scram;

import javax.security.auth.callback.Callback;

/// Asks a broker's handler for a user's credential.
public class ScramCredentialCallback implements Callback {
    private ScramCredential credential;

    public ScramCredential scramCredential() {
        return credential;
    }

    public void scramCredential(ScramCredential scramCredential) {
        credential = scramCredential;
    }
}
