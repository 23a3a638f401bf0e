package moldau.cli.pod;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import moldau.base.Web;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.fault.WebFault;
import moldau.base.http.RouteOptions;
import moldau.base.os.OsWeb;
import moldau.records.json.PlainJson;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// The few requests that the chart's pods send to the API server of Kubernetes.
///
/// @param credentials the directory with the files `token` and `ca.crt` of a service account
record KubernetesApi(String host, int port, Path credentials) {
    private static final int TIMEOUT_MS = 20_000;
    private static final String JSON = "application/json";

    static KubernetesApi of(Map<String, String> environment, Path credentials) {
        String host = environment.getOrDefault("KUBERNETES_SERVICE_HOST", "");
        String port = environment.getOrDefault("KUBERNETES_SERVICE_PORT", "");
        if (host.isEmpty() || !port.matches("\\d{1,5}")) {
            throw PodPreparation.invalid("KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT are not set");
        }
        return new KubernetesApi(host, Integer.parseInt(port), credentials);
    }

    /// A pod cannot see the labels of its node in any other way.
    ///
    /// @throws Failure if the node cannot be read, or has no such label
    String nodeLabel(String node, String label) {
        try {
            String value = OsWeb.WEB.read(request("GET", "/api/v1/nodes/" + node, null), route(), (status, json) -> {
                if (status != 200) throw new IOException("the response has the HTTP status " + status);
                return label(json, label);
            });
            if (!value.isEmpty()) return value;
        } catch (WebFault | IOException | IllegalArgumentException | URISyntaxException | JacksonException e) {
            String why = e instanceof WebFault fault ? fault.reason() : e.getMessage();
            throw Failure.of(Exit.NOT_REACHABLE, "M-2011 NOT_REACHABLE",
                    "the Kubernetes node " + node + " could not be read from " + host + ": " + why);
        }
        throw PodPreparation.invalid("the Kubernetes node " + node + " has no label " + label
                + ", so this broker's rack is unknown").hint("label the node, or change", "racks.nodeLabel");
    }

    /// @return empty if the object has no such label
    static String label(InputStream json, String label) {
        try (JsonParser parser = new JsonFactory().createParser(ObjectReadContext.empty(), json)) {
            boolean isFound = parser.nextToken() == JsonToken.START_OBJECT
                    && enter(parser, "metadata") == JsonToken.START_OBJECT
                    && enter(parser, "labels") == JsonToken.START_OBJECT
                    && enter(parser, label) == JsonToken.VALUE_STRING;
            return isFound ? parser.getString() : "";
        }
    }

    /// Moves to the value of a property of the current object.
    ///
    /// @return null if it has no such property
    private static JsonToken enter(JsonParser parser, String property) {
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            JsonToken value = parser.nextToken();
            if (name.equals(property)) return value;
            parser.skipChildren();
        }
        return null;
    }

    /// @return empty if there is no such object
    /// @throws Failure if the API server does not say whether there is one
    Map<?, ?> find(String path) {
        Web.Response response = send("GET", path, null);
        return response.status() == HttpURLConnection.HTTP_NOT_FOUND ? Map.of() : object(response, "GET " + path);
    }

    void write(String method, String path, Map<?, ?> object) {
        object(send(method, path, PlainJson.write(object).getBytes(StandardCharsets.UTF_8)), method + " " + path);
    }

    private Web.Response send(String method, String path, byte[] body) {
        try {
            return OsWeb.WEB.send(request(method, path, body), route());
        } catch (WebFault | IOException | IllegalArgumentException | URISyntaxException e) {
            throw failed(method + " " + path, e instanceof WebFault fault ? fault.reason() : e.getMessage());
        }
    }

    /// The error never quotes a response that has succeeded, because that may be a Secret.
    private Map<?, ?> object(Web.Response response, String request) {
        String body = new String(response.body(), StandardCharsets.UTF_8);
        if (response.status() / 100 != 2) throw failed(request, "HTTP status " + response.status() + ": " + body);
        if (PlainJson.read(body) instanceof Map<?, ?> object) return object;
        throw failed(request, "the response is no JSON object");
    }

    private Failure failed(String request, String why) {
        return Failure.of(Exit.NOT_REACHABLE, "M-2011 NOT_REACHABLE",
                request + " failed at the Kubernetes API " + host + ": " + why.strip());
    }

    private Web.Request request(String method, String path, byte[] body) throws IOException, URISyntaxException {
        String token = Files.readString(credentials.resolve("token")).strip();
        return new Web.Request(method, new URI("https", null, host, port, path, null, null).toString(),
                Map.of("Accept", JSON, "Content-Type", JSON, "Authorization", "Bearer " + token), body);
    }

    private Web.Route route() {
        return new RouteOptions("the API server").truststore(credentials.resolve("ca.crt").toString(), "")
                .read(OsWeb::file).direct().withTimeouts(TIMEOUT_MS, TIMEOUT_MS);
    }
}
