package moldau.http.oidc;

/// An identity provider has refused a request, or could not be asked. The message holds no token.
public final class ProviderFailure extends Exception {
    private static final long serialVersionUID = 1;

    private final String code;

    /// @param code OAuth's error code; null if the provider has given no usable response
    ProviderFailure(String code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    /// Creates the failure for a provider that is unreachable or gives no usable response.
    public static ProviderFailure unusable(String why) {
        return new ProviderFailure(null, why);
    }

    /// Whether the provider has said no. Otherwise the same request may succeed later.
    public boolean isRefusal() {
        return code != null;
    }

    boolean is(String errorCode) {
        return errorCode.equals(code);
    }
}
