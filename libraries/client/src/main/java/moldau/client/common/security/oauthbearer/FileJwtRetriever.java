package moldau.client.common.security.oauthbearer;

/// The name by which settings ask for tokens from a file.
public class FileJwtRetriever extends DefaultJwtRetriever {
}
