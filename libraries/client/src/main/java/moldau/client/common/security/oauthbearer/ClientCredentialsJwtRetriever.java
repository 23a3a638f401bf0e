package moldau.client.common.security.oauthbearer;

/// A [DefaultJwtRetriever] under the name that settings use for tokens from a client id and a secret.
public class ClientCredentialsJwtRetriever extends DefaultJwtRetriever {
}
