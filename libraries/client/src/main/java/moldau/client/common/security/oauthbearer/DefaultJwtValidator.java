package moldau.client.common.security.oauthbearer;

/// The validator that a client uses by default.
public class DefaultJwtValidator extends ClientJwtValidator {
}
