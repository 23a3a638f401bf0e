package moldau.client.common.security.oauthbearer;

/// The name by which settings ask for tokens that are issued for an id and a secret.
public class ClientCredentialsJwtRetriever extends DefaultJwtRetriever {
}
