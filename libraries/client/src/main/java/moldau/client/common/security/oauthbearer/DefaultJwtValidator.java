package moldau.client.common.security.oauthbearer;

/// What a client reads its tokens with unless another is named.
public class DefaultJwtValidator extends ClientJwtValidator {
}
