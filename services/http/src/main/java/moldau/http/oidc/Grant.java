package moldau.http.oidc;

/// The tokens that an identity provider has issued together.
///
/// @param lifetimeMs of the access token; 0 if the provider does not say
/// @param refreshToken null if the login cannot be renewed
/// @param idToken null if there is none
public record Grant(String accessToken, long lifetimeMs, String refreshToken, String idToken) {
    @Override
    public String toString() {
        return "a grant for " + lifetimeMs + " ms";
    }
}
