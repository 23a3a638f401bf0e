package moldau.cli.pod;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// Reads a label of a Kubernetes node from the API server. A pod cannot see the labels of its node in any other way.
///
/// @param credentials the directory with the files `token` and `ca.crt` of a service account
record KubernetesApi(String host, int port, Path credentials) {
    private static final int TIMEOUT_MS = 20_000;

    static KubernetesApi of(Map<String, String> environment, Path credentials) {
        String host = environment.getOrDefault("KUBERNETES_SERVICE_HOST", "");
        String port = environment.getOrDefault("KUBERNETES_SERVICE_PORT", "");
        if (host.isEmpty() || !port.matches("\\d{1,5}")) {
            throw PodPreparation.invalid("KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT are not set");
        }
        return new KubernetesApi(host, Integer.parseInt(port), credentials);
    }

    /// @throws Failure if the node cannot be read, or has no such label
    String nodeLabel(String node, String label) {
        try (InputStream json = get("/api/v1/nodes/" + node)) {
            String value = label(json, label);
            if (!value.isEmpty()) return value;
        } catch (IOException | GeneralSecurityException | URISyntaxException | JacksonException e) {
            throw Failure.of(Exit.NOT_REACHABLE, "M-2011 NOT_REACHABLE",
                    "the Kubernetes node " + node + " could not be read from " + host + ": " + e.getMessage());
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

    private InputStream get(String path) throws IOException, GeneralSecurityException, URISyntaxException {
        var connection = (HttpsURLConnection) new URI("https", null, host, port, path, null, null).toURL()
                .openConnection(Proxy.NO_PROXY);
        connection.setSSLSocketFactory(trust().getSocketFactory());
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        connection.setRequestProperty("Accept", "application/json");
        connection.setRequestProperty("Authorization",
                "Bearer " + Files.readString(credentials.resolve("token")).strip());
        int status = connection.getResponseCode();
        if (status != HttpsURLConnection.HTTP_OK) throw new IOException("the response has the HTTP status " + status);
        return connection.getInputStream();
    }

    private SSLContext trust() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream in = Files.newInputStream(credentials.resolve("ca.crt"))) {
            for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("ca-" + store.size(), each);
            }
        }
        var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers.getTrustManagers(), null);
        return context;
    }
}
