package moldau.trials.node;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;

/// What a node tells Prometheus, by name and labels as they stand in the text.
record Scrape(Map<String, Double> values, String text) {
    static Scrape of(String address) throws IOException, InterruptedException {
        HttpResponse<String> answer = get(address + "/metrics");
        if (answer.statusCode() != 200) throw new AssertionError(answer.statusCode() + " " + answer.body());
        var values = new HashMap<String, Double>();
        for (String line : answer.body().lines().toList()) {
            if (line.startsWith("#")) continue;
            int end = line.lastIndexOf(' ');
            String value = line.substring(end + 1).replace("+Inf", "Infinity").replace("-Inf", "-Infinity");
            Double before = values.put(line.substring(0, end), Double.valueOf(value));
            if (before != null) throw new AssertionError("told twice: " + line);
        }
        return new Scrape(values, answer.body());
    }

    static HttpResponse<String> get(String address) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(URI.create(address)).build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    /// @param series name and labels; fails if it is not there
    double one(String series) {
        Double value = values.get(series);
        if (value == null) throw new AssertionError("no " + series + " in\n" + text);
        return value;
    }

    /// All series of a name together, whatever their labels.
    double sum(String name) {
        double sum = 0;
        for (var each : values.entrySet()) {
            if (each.getKey().equals(name) || each.getKey().startsWith(name + "{")) sum += each.getValue();
        }
        return sum;
    }
}
