package moldau.trials.irregular;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.wire.message.Api;

/// A valid request, as a line of `samples.txt` describes it.
///
/// @param values by the name of a field, which may have its parent's name in front
record Sample(String name, Api api, Map<String, String> values) {
    private static final String SHARED = "*";

    /// By name, in the order of the file.
    static final Map<String, Sample> ALL = read();

    /// @param path of a field, such as `topics.partitions.index`
    /// @return null if the sample does not name the field
    String value(String path) {
        for (String rest = path; ; rest = rest.substring(rest.indexOf('.') + 1)) {
            if (values.containsKey(rest) || !rest.contains(".")) return values.get(rest);
        }
    }

    private static Map<String, Sample> read() {
        var all = new LinkedHashMap<String, Sample>();
        var shared = new HashMap<String, String>();
        for (String entry : entries("samples.txt")) {
            String[] words = entry.split(" +");
            Map<String, String> values = words[0].equals(SHARED) ? shared : new HashMap<>(shared);
            for (int i = 1; i < words.length; i++) values.put(words[i].split("=")[0], words[i].split("=")[1]);
            if (!words[0].equals(SHARED)) all.put(words[0], new Sample(words[0], api(words[0].split("/")[0]), values));
        }
        return all;
    }

    private static Api api(String name) {
        return Arrays.stream(Api.values()).filter(api -> api.apiName().equals(name)).findFirst()
                .orElseThrow(() -> new AssertionError("no API is called " + name));
    }

    /// The lines of a file of this package without comments, each joined with the lines that continue it.
    static List<String> entries(String file) {
        try (InputStream in = Sample.class.getResourceAsStream(file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replaceAll("\n +", " ").lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
