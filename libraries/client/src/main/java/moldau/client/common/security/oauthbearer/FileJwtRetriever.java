package moldau.client.common.security.oauthbearer;

/// A [DefaultJwtRetriever] under the name that settings use for tokens from a file.
public class FileJwtRetriever extends DefaultJwtRetriever {
}
