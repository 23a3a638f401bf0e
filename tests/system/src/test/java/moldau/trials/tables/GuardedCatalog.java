package moldau.trials.tables;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.iceberg.SchemaParser;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.AlreadyExistsException;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.inmemory.InMemoryCatalog;
import org.apache.iceberg.rest.CatalogHandlers;
import org.apache.iceberg.rest.RESTCatalogProperties.SnapshotMode;
import org.apache.iceberg.rest.requests.CreateTableRequest;
import org.apache.iceberg.rest.requests.UpdateTableRequestParser;
import org.apache.iceberg.rest.responses.LoadTableResponse;
import org.apache.iceberg.rest.responses.LoadTableResponseParser;
import org.apache.iceberg.util.JsonUtil;

/// A REST catalog on the loopback address, whose logins and handed-out credentials a test decides. Iceberg's own
/// handlers keep its tables, in the namespace `kafka`.
final class GuardedCatalog implements AutoCloseable {
    private static final Namespace NAMESPACE = Namespace.of("kafka");
    private static final Pattern PATH = Pattern.compile(".*/namespaces(/kafka(/tables(?:/(\\w+))?)?)?");

    record Request(String method, URI uri, Headers headers, String body) {
        boolean isCommit() {
            return method.equals("POST") && uri.getPath().contains("/tables/");
        }
    }

    record Answer(int status, String json) {
        static Answer error(int status, String type) {
            return new Answer(status, """
                    {"error": {"code": %d, "type": "%s", "message": "%s"}}""".formatted(status, type, type));
        }
    }

    private final InMemoryCatalog catalog = new InMemoryCatalog();
    private final HttpServer server;
    private final List<Request> served = new CopyOnWriteArrayList<>();
    private volatile Function<Request, Answer> guard = _ -> null;
    private volatile BiConsumer<String, LoadTableResponse.Builder> lender = (_, _) -> { };

    /// @param warehouse the location below which the catalog puts tables
    GuardedCatalog(String warehouse) throws IOException {
        catalog.initialize("guarded", Map.of("warehouse", warehouse));
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::serve);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /// @param next sees each request first, and returns null to let it pass
    void guardBy(Function<Request, Answer> next) {
        guard = next;
    }

    /// @param next adds credentials to each load that asks for them, and is given the table's location
    void lendBy(BiConsumer<String, LoadTableResponse.Builder> next) {
        lender = next;
    }

    void createNamespace(Map<String, String> properties) {
        catalog.createNamespace(NAMESPACE, properties);
    }

    /// The requests that have passed the guard.
    List<Request> served() {
        return served;
    }

    private void serve(HttpExchange call) throws IOException {
        try (call) {
            var request = new Request(call.getRequestMethod(), call.getRequestURI(), call.getRequestHeaders(),
                    new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            Answer answer = guard.apply(request) instanceof Answer own ? own : answer(request);
            if (answer.status == 200 && isLoad(request)) {
                // The tag stands for the metadata alone, so a client that sends it gets no new credentials.
                String tag = '"' + JsonUtil.mapper().readTree(answer.json).get("metadata-location").asText() + '"';
                call.getResponseHeaders().add("ETag", tag);
                if (tag.equals(request.headers.getFirst("If-None-Match"))) {
                    call.sendResponseHeaders(304, -1);
                    return;
                }
            }
            byte[] bytes = answer.json.getBytes(StandardCharsets.UTF_8);
            call.sendResponseHeaders(answer.status, bytes.length);
            call.getResponseBody().write(bytes);
        }
    }

    private static boolean isLoad(Request request) {
        return request.method.equals("GET") && request.uri.getPath().contains("/tables/");
    }

    private Answer answer(Request request) throws IOException {
        served.add(request);
        try {
            return new Answer(200, result(request));
        } catch (NoSuchTableException | NoSuchNamespaceException e) {
            return Answer.error(404, e.getClass().getSimpleName());
        } catch (AlreadyExistsException | CommitFailedException e) {
            return Answer.error(409, e.getClass().getSimpleName());
        }
    }

    private String result(Request request) throws IOException {
        if (request.uri.getPath().endsWith("/v1/config")) return config(request.uri.getQuery());
        Matcher path = PATH.matcher(request.uri.getPath());
        if (!path.matches()) throw new NoSuchNamespaceException("%s", request.uri);
        if (path.group(1) == null) createNamespace(Map.of());
        if (path.group(2) == null) {
            return json(Map.of("namespace", List.of("kafka"), "properties", catalog.loadNamespaceMetadata(NAMESPACE)));
        }
        if (path.group(3) == null) return request.method.equals("GET") ? tables() : create(request.body);
        TableIdentifier table = TableIdentifier.of(NAMESPACE, path.group(3));
        if (request.isCommit()) {
            return LoadTableResponseParser.toJson(
                    CatalogHandlers.updateTable(catalog, table, UpdateTableRequestParser.fromJson(request.body)));
        }
        var loaded = CatalogHandlers.loadTable(catalog, table, SnapshotMode.ALL).tableMetadata();
        LoadTableResponse.Builder response = LoadTableResponse.builder().withTableMetadata(loaded);
        if ("vended-credentials".equals(request.headers.getFirst("X-Iceberg-Access-Delegation"))) {
            lender.accept(loaded.location(), response);
        }
        return LoadTableResponseParser.toJson(response.build());
    }

    /// As in S3 Tables, the warehouse becomes a part of each path, with its colons and slashes escaped.
    private static String config(String query) throws IOException {
        var overrides = new HashMap<String, String>();
        if (query != null) {
            overrides.put("prefix", URLEncoder.encode(query.substring("warehouse=".length()), StandardCharsets.UTF_8));
        }
        return json(Map.of("defaults", Map.of(), "overrides", overrides));
    }

    private String tables() throws IOException {
        return json(Map.of("identifiers", catalog.listTables(NAMESPACE).stream()
                .map(each -> Map.of("namespace", List.of("kafka"), "name", each.name())).toList()));
    }

    private String create(String body) throws IOException {
        JsonNode asked = JsonUtil.mapper().readTree(body);
        return LoadTableResponseParser.toJson(CatalogHandlers.createTable(catalog, NAMESPACE,
                CreateTableRequest.builder().withName(asked.get("name").asText())
                        .withSchema(SchemaParser.fromJson(asked.get("schema")))
                        .withLocation(JsonUtil.getStringOrNull("location", asked))
                        .setProperties(JsonUtil.getStringMap("properties", asked)).build()));
    }

    private static String json(Object value) throws IOException {
        return JsonUtil.mapper().writeValueAsString(value);
    }

    @Override
    public void close() throws IOException {
        server.stop(0);
        catalog.close();
    }
}
