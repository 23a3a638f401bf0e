package moldau.http;

import java.util.Set;

/// Protects the listener against DNS rebinding and cross-site request forgery (CSRF).
///
/// The `Host` header must be one of this node's names. A foreign name that resolves to this address is refused.
/// A reverse proxy passes on whatever name a browser has used, so only the configured [PublicUrl] is accepted from it.
///
/// A request that changes something must have our origin, and the CSRF token that only our pages can read. Routes for
/// programs need no token, because a browser sends `Origin` with every such request.
final class OriginCheck {
    static final String TOKEN_HEADER = "X-Moldau-Token";

    private final Set<String> hosts;
    private final String token;
    private final PublicUrl publicUrl;

    /// @param hosts the accepted host names and addresses, without ports; null with TLS, where the certificate proves
    ///     the name
    /// @param publicUrl may be null
    OriginCheck(Set<String> hosts, PublicUrl publicUrl) {
        this.hosts = hosts == null ? null : Set.copyOf(hosts);
        this.publicUrl = publicUrl;
        // Behind a load balancer, all nodes must use the same CSRF token. It need not be secret, and any program can
        // request it: browsers do not let another site's page send its header.
        this.token = publicUrl != null && publicUrl.isShared() ? publicUrl.url().toString() : HttpListener.random();
    }

    String token() {
        return token;
    }

    /// @throws Refusal if the request must not be answered
    void admit(Routes.Callers callers, Call call) {
        if (callers == Routes.Callers.ANY_PAGE) return;
        String host = call.header("Host");
        boolean mayBePublic = publicUrl != null && (publicUrl.isShared() || call.isFromTrustedProxy());
        boolean isPublicHost = mayBePublic && publicUrl.isNamedBy(call);
        if (hosts != null && !hosts.contains(withoutPort(host)) && !isPublicHost) {
            throw new Refusal(403, "this listener does not accept requests for the host name " + host + advice(call));
        }
        if (call.method().equals("GET") || call.method().equals("HEAD")) return;
        String origin = call.header("Origin");
        boolean isOwnOrigin = origin == null || origin.equals("http://" + host) || origin.equals("https://" + host)
                || mayBePublic && origin.equals(publicUrl.url().toString());
        if (!isOwnOrigin) throw new Refusal(403, "cross-origin requests may not change anything" + advice(call));
        if (callers == Routes.Callers.PROGRAMS) return;
        if (!token.equals(call.header(TOKEN_HEADER))) throw new Refusal(403, "this page is out of date: reload it");
        String contentType = call.header("Content-Type");
        if (contentType == null || !contentType.startsWith("application/json")) {
            throw new Refusal(415, "the Content-Type must be application/json");
        }
    }

    private static String advice(Call call) {
        return !call.isForwarded() ? "" : ". Behind a reverse proxy, the node needs the browsers' URL in"
                + " moldau.oidc.console.url, and the proxy's address in moldau.http.trusted.proxies";
    }

    static String withoutPort(String host) {
        if (host == null) return "";
        int colon = host.lastIndexOf(':');
        return colon > host.lastIndexOf(']') ? host.substring(0, colon) : host;
    }
}
