package moldau.cli.values;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import moldau.base.failure.Exit;
import moldau.cli.Said;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RemoteRegistry;
import moldau.server.Server;

/// A node in this process, and the commands, routes and clients by which values go in and out of it.
final class Ways implements AutoCloseable {
    private final Path directory;
    private final Server server;
    private final String proxy;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    Ways(Path directory) {
        this.directory = directory;
        server = Server.startDevelopment(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", directory.resolve("data").toString(), "moldau.http.listeners", "http://127.0.0.1:0",
                "moldau.rest.listeners", "http://127.0.0.1:0", "moldau.durability", "replicated"));
        proxy = server.restAddress().orElseThrow();
    }

    /// Runs a command that must succeed.
    Said command(String input, String... words) {
        Said said = attempt(input, words);
        assertEquals(Exit.OK, said.exit(), () -> List.of(words) + ": " + said.err());
        return said;
    }

    Said attempt(String input, String... words) {
        var all = new ArrayList<>(List.of(words));
        all.addAll(List.of("-b", server.bootstrapServers()));
        return Said.of(input, all, Map.of("XDG_STATE_HOME", directory.toString()));
    }

    String get(String path, String accepted) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(proxy + path)).header("Accept", accepted));
    }

    /// From the console or the registry.
    String getPage(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(server.consoleAddress().orElseThrow()).resolve(path)));
    }

    String post(String path, String type, String body) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(proxy + path)).header("Content-Type", type)
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertEquals(200, response.statusCode(), response::body);
        return response.body();
    }

    void write(String topic, List<byte[]> values) {
        write(values.stream().map(each -> Event.of(topic, null, each)).toList());
    }

    RegistryClient registry() {
        return new RegistryClient(new RemoteRegistry(server.consoleAddress().orElseThrow()));
    }

    void write(List<Event> events) {
        try (Producer producer = Producer.open(server.clientSettings())) {
            var sent = events.stream().map(producer::send).toList();
            producer.flush();
            sent.forEach(CompletableFuture::join);
        }
    }

    /// All values of the topic's only partition.
    List<byte[]> read(String topic) {
        var partitions = List.of(new TopicPartition(topic, 0));
        var values = new ArrayList<byte[]>();
        try (Consumer consumer = Consumer.open(server.clientSettings())) {
            consumer.assign(partitions);
            consumer.seek(partitions.getFirst(), 0);
            for (long end = consumer.endOffsets(partitions).get(partitions.getFirst()); values.size() < end; ) {
                for (Received each : consumer.poll(Duration.ofMillis(100))) values.add(each.value());
            }
        }
        return values;
    }

    @Override
    public void close() {
        http.close();
        server.close();
    }
}
