package moldau.registry.rest;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import moldau.base.Web;
import moldau.base.fault.WebFault;
import moldau.base.os.OsWeb;
import moldau.records.subject.RegistryError;

/// A registry at an address, ours or another that has Confluent's API. It keeps no thread, and follows no redirect:
/// a password goes only where it was meant to.
public final class RemoteRegistry implements Registry {
    private static final int CONNECT_MS = 5_000;
    private static final int ANSWER_MS = 30_000;
    private static final int ANSWER_BYTES_MAX = 64 << 20;

    private final String address;
    private final Web.Route route;
    /// The `Authorization` header for Basic authentication; null if the URL has no user.
    private final String basic;
    /// Supplies the bearer token; null if none is used.
    private final Supplier<String> tokens;

    /// @param url such as `https://user:password@host:8081`
    /// @throws IllegalArgumentException if the URL is invalid. The message omits the URL, which may hold a password.
    public RemoteRegistry(String url) {
        this(url, Web.Route.DEFAULT);
    }

    public RemoteRegistry(String url, Web.Route route) {
        this(url, route, null);
    }

    /// @param tokens gives the bearer token for each request
    public RemoteRegistry(String url, Web.Route route, Supplier<String> tokens) {
        this.route = route.withTimeouts(CONNECT_MS, ANSWER_MS);
        this.tokens = tokens;
        URI given = parse(url.strip());
        String authority = given.getRawAuthority();
        int at = authority.lastIndexOf('@');
        address = given.getScheme() + "://" + authority.substring(at + 1) + given.getRawPath().replaceFirst("/+$", "");
        String user = at < 0 ? null : given.getAuthority().substring(0, given.getAuthority().lastIndexOf('@'));
        basic = user == null ? null
                : "Basic " + Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8));
    }

    /// Whether the URL has a user.
    public boolean hasUser() {
        return basic != null;
    }

    String shownUrl() {
        return basic == null ? address : address.replaceFirst("://", "://USER:PASSWORD@");
    }

    private static URI parse(String url) {
        String why = "";
        try {
            var uri = new URI(url);
            if (("http".equals(uri.getScheme()) || "https".equals(uri.getScheme())) && uri.getRawAuthority() != null) {
                return uri;
            }
        } catch (URISyntaxException e) {
            why = " (" + e.getReason() + ")";
        }
        throw new IllegalArgumentException(
                "the registry URL must look like http://host:8081" + why);
    }

    @Override
    public RestResponse ask(RestRequest request) {
        var headers = new HashMap<>(Map.of("Accept", RestResponse.CONFLUENT + ", " + RestResponse.JSON));
        String authorization = tokens == null ? basic : "Bearer " + tokens.get();
        if (authorization != null) headers.put("Authorization", authorization);
        byte[] body = request.body().isEmpty() ? null : request.body().getBytes(StandardCharsets.UTF_8);
        if (body != null) headers.put("Content-Type", RestResponse.CONFLUENT);
        var sent = new Web.Request(request.method(), address + request.target(), headers, body);
        try {
            Web.Response response = OsWeb.WEB.send(sent, route, ANSWER_BYTES_MAX);
            return new RestResponse(response.status(), RestResponse.CONFLUENT, Map.of(),
                    new String(response.body(), StandardCharsets.UTF_8));
        } catch (WebFault e) {
            return RestResponse.of(new RegistryError(RegistryError.TIMED_OUT,
                    "the registry at " + address + " is not responding: " + e.reason()));
        }
    }
}
