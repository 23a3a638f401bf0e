package moldau.cli.race;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import moldau.records.json.PlainJson;

/// The jobs of [CommandJob] that the REST proxy can do too. Here the node does the work that kcat does there.
enum ProxyJob {
    PRODUCE("rest-produce", "REST produce, 500 in a request", CommandJob.PRODUCE_LINES),
    CONSUME("rest-consume", "REST consume, 1,000 in a page", CommandJob.CONSUME_VALUES);

    private static final int REQUEST_RECORDS = 500;
    private static final int PAGE_RECORDS = 1000;

    final String id;
    final String text;
    final CommandJob counterpart;

    ProxyJob(String id, String text, CommandJob counterpart) {
        this.id = CommandRace.ID + "-" + id;
        this.text = text;
        this.counterpart = counterpart;
    }

    /// Sends the lines of a file to the topic `target`.
    static void produce(String proxy, Path lines) throws IOException {
        try (BufferedReader in = Files.newBufferedReader(lines)) {
            for (var requests = in.lines().gather(Gatherers.windowFixed(REQUEST_RECORDS)).iterator();
                    requests.hasNext();) {
                var http = (HttpURLConnection) URI.create(proxy + "/topics/target").toURL().openConnection();
                http.setDoOutput(true);
                http.setRequestProperty("Content-Type", "application/json");
                try (OutputStream out = http.getOutputStream()) {
                    out.write(String.join("\n", requests.next()).getBytes(StandardCharsets.UTF_8));
                }
                answer(http);
            }
        }
    }

    /// Reads the topic `source` to its end, and returns the number of its records.
    static long consume(String proxy) throws IOException {
        long records = 0;
        Map<?, ?> page = Map.of("next", "earliest", "end", false);
        while (!page.get("end").equals(true)) {
            var uri = URI.create(
                    proxy + "/topics/source/records?limit=" + PAGE_RECORDS + "&offset=" + page.get("next"));
            page = (Map<?, ?>) PlainJson.read(answer((HttpURLConnection) uri.toURL().openConnection()));
            records += ((List<?>) page.get("records")).size();
        }
        return records;
    }

    private static String answer(HttpURLConnection http) throws IOException {
        try (InputStream in = http.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
