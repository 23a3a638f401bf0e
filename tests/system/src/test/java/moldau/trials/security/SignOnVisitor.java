package moldau.trials.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import moldau.records.json.PlainJson;

/// Sends what a browser sends for single sign-on, one step at a time. Its cookies can be copied.
final class SignOnVisitor {
    private final HttpClient http;
    private final String console;
    private final Map<String, String> cookies = new HashMap<>();

    SignOnVisitor(HttpClient http, String console) {
        this.http = http;
        this.console = console;
    }

    SignOnVisitor copy() {
        var copy = new SignOnVisitor(http, console);
        copy.cookies.putAll(cookies);
        return copy;
    }

    SignOnVisitor logIn(String user) throws Exception {
        HttpResponse<String> finished = finish(atProvider(user));
        assertEquals(200, finished.statusCode(), finished.body());
        return this;
    }

    /// Begins a login, and returns the query with which the provider leads back to the console.
    Map<String, String> atProvider(String user) throws Exception {
        HttpResponse<String> begun = post("/api/login/begin", "{\"to\":\"topics\"}");
        assertEquals(200, begun.statusCode(), begun.body());
        URI form = next(send(request(begun.body().split("\"")[3])));
        URI resumed = next(send(request(form.toString()).POST(BodyPublishers.ofString("user=" + user))));
        var query = new HashMap<String, String>();
        for (String pair : next(send(request(resumed.toString()))).getRawQuery().split("&")) {
            query.put(pair.split("=")[0], URLDecoder.decode(pair.split("=")[1], UTF_8));
        }
        return query;
    }

    private static URI next(HttpResponse<String> response) {
        assertEquals(303, response.statusCode(), response.body());
        return response.uri().resolve(response.headers().firstValue("Location").orElseThrow());
    }

    HttpResponse<String> finish(Map<String, String> query) throws Exception {
        return post("/api/login/finish", PlainJson.write(query));
    }

    HttpResponse<String> renew() throws Exception {
        return post("/api/login/renew", "{}");
    }

    HttpResponse<String> get(String path) throws Exception {
        return send(request(path));
    }

    /// The load balancer sends the request for the token to one node, and the request with it to another.
    HttpResponse<String> post(String path, String body) throws Exception {
        return send(request(path).header("Origin", console).header("Content-Type", "application/json")
                .header("X-Moldau-Token", get("/api/token").body()).POST(BodyPublishers.ofString(body)));
    }

    /// @param target a path of the console, or a whole URL
    HttpRequest.Builder request(String target) {
        var request = HttpRequest.newBuilder(URI.create(console).resolve(target));
        return cookies.isEmpty() ? request : request.header("Cookie", cookies.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue()).collect(Collectors.joining("; ")));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
        for (String line : response.headers().allValues("Set-Cookie")) {
            String[] cookie = line.split(";")[0].split("=", 2);
            if (cookie[1].isEmpty()) cookies.remove(cookie[0]);
            else cookies.put(cookie[0], cookie[1]);
        }
        return response;
    }
}
