package moldau.registry.rest;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.function.Supplier;
import moldau.registry.rule.RegistryError;

/// A registry at an address, ours or another that has Confluent's API. It keeps no thread, and follows no redirect:
/// a password goes only where it was meant to.
public final class RemoteRegistry implements Registry {
    private static final int CONNECT_MS = 5_000;
    private static final int ANSWER_MS = 30_000;
    private static final int ANSWER_BYTES_MAX = 64 << 20;

    private final String address;
    /// The `Authorization` header for Basic authentication; null if the URL has no user.
    private final String basic;
    /// Supplies the bearer token; null if none is used.
    private final Supplier<String> tokens;

    /// @param url such as `https://user:password@host:8081`
    /// @throws IllegalArgumentException if the URL is invalid. The message omits the URL, which may hold a password.
    public RemoteRegistry(String url) {
        this(url, null);
    }

    /// @param tokens gives the bearer token for each request
    public RemoteRegistry(String url, Supplier<String> tokens) {
        this.tokens = tokens;
        URI given = parse(url.strip());
        String authority = given.getRawAuthority();
        int at = authority.lastIndexOf('@');
        address = given.getScheme() + "://" + authority.substring(at + 1) + given.getRawPath().replaceFirst("/+$", "");
        String user = at < 0 ? null : given.getAuthority().substring(0, given.getAuthority().lastIndexOf('@'));
        basic = user == null ? null
                : "Basic " + Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8));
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
                "the registry URL must look like http://host:8081 or https://user:password@host" + why);
    }

    @Override
    public RestResponse ask(RestRequest request) {
        try {
            var connection = (HttpURLConnection) URI.create(address + request.target()).toURL().openConnection();
            connection.setConnectTimeout(CONNECT_MS);
            connection.setReadTimeout(ANSWER_MS);
            connection.setInstanceFollowRedirects(false);
            connection.setRequestMethod(request.method());
            connection.setRequestProperty("Accept", RestResponse.CONFLUENT + ", " + RestResponse.JSON);
            String authorization = tokens == null ? basic : "Bearer " + tokens.get();
            if (authorization != null) connection.setRequestProperty("Authorization", authorization);
            if (!request.body().isEmpty()) {
                connection.setRequestProperty("Content-Type", RestResponse.CONFLUENT);
                connection.setDoOutput(true);
                try (OutputStream out = connection.getOutputStream()) {
                    out.write(request.body().getBytes(StandardCharsets.UTF_8));
                }
            }
            int status = connection.getResponseCode();
            try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
                byte[] body = in == null ? new byte[0] : in.readNBytes(ANSWER_BYTES_MAX);
                return new RestResponse(status, RestResponse.CONFLUENT, Map.of(),
                        new String(body, StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            return RestResponse.of(new RegistryError(RegistryError.TIMED_OUT,
                    "the registry at " + address + " is not responding: " + e.getMessage()));
        }
    }
}
