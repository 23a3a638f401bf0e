package moldau.http;

import java.net.URI;
import java.util.Set;

/// Who may come in. A browser sends requests for any page that it shows; so a page of another site
/// must neither make this node write, nor read what it says under a name that leads here.
///
/// - The request must be for a name of ours: a foreign name that resolves to this address is
///   refused.
/// - What changes something must come from a page of ours: it has our origin, and the token that
///   only our pages can read. Programs need no token: a browser names the origin of all that writes.
final class Gate {
    static final String TOKEN_HEADER = "X-Moldau-Token";

    private final Set<String> hosts;
    private final String token;
    private final URI publicUrl;

    /// @param hosts names and addresses under which the console is asked, without ports; null where a certificate
    ///        says who it is
    /// @param publicUrl under which a load balancer offers several nodes; may be null
    Gate(Set<String> hosts, URI publicUrl) {
        this.hosts = hosts == null ? null : Set.copyOf(hosts);
        this.publicUrl = publicUrl;
        // One node must accept what another has handed out. The token need be no secret, since any program can ask for
        // it: browsers let no page of another site send its header.
        this.token = publicUrl == null ? HttpListener.random() : publicUrl.toString();
    }

    String token() {
        return token;
    }

    /// @param host as in the header of that name
    /// @param origin of the page that asks; null where a browser does not say, or it is no browser
    void admit(Routes.Callers callers, String method, String host, String origin, String given, String contentType) {
        if (callers == Routes.Callers.ANY_PAGE) return;
        boolean isPublicHost = publicUrl != null && publicUrl.getHost().equals(withoutPort(host));
        if (hosts != null && !hosts.contains(withoutPort(host)) && !isPublicHost) {
            throw new Refusal(403, "this console does not accept requests for the host name " + host);
        }
        if (method.equals("GET") || method.equals("HEAD")) return;
        if (origin != null && !isOwn(origin, host)) {
            throw new Refusal(403, "cross-origin requests may not change anything");
        }
        if (callers == Routes.Callers.PROGRAMS) return;
        if (!token.equals(given)) throw new Refusal(403, "this page is out of date: reload it");
        if (contentType == null || !contentType.startsWith("application/json")) {
            throw new Refusal(415, "the Content-Type must be application/json");
        }
    }

    private boolean isOwn(String origin, String host) {
        return origin.equals("http://" + host) || origin.equals("https://" + host)
                || publicUrl != null && origin.equals(publicUrl.toString());
    }

    private static String withoutPort(String host) {
        if (host == null) return "";
        int colon = host.lastIndexOf(':');
        return colon > host.lastIndexOf(']') ? host.substring(0, colon) : host;
    }
}
