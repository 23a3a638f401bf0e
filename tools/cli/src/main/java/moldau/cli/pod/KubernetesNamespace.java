package moldau.cli.pod;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import moldau.records.json.PlainJson;

/// The Secrets and ConfigMaps of a namespace, as texts by their keys.
///
/// @param out hears which Secrets were written
record KubernetesNamespace(KubernetesApi api, String name, PrintStream out) implements ReleaseSecrets.Store {
    /// Argo CD would prune a Secret that has the release's label `app.kubernetes.io/instance`.
    private static final Map<String, String> LABELS = Map.of("app.kubernetes.io/managed-by", "moldau");

    /// @return empty if there is no such ConfigMap
    Map<String, String> configMap(String configMap) {
        return data(api.find(path("configmaps/" + configMap)));
    }

    /// The API server refuses the write if somebody else has written since the read.
    @Override
    public Map<String, String> edit(String secret, Consumer<Map<String, String>> change) {
        Map<?, ?> found = api.find(path("secrets/" + secret));
        Map<String, String> stored = data(found);
        Map<String, String> before = new TreeMap<>(stored);
        before.replaceAll((_, value) -> new String(Base64.getDecoder().decode(value), UTF_8));
        Map<String, String> after = new TreeMap<>(before);
        change.accept(after);
        if (after.equals(before)) return after;
        // Other keys may hold bytes that are no text, so only the changed ones are encoded again.
        after.forEach((key, value) -> {
            if (value.equals(before.get(key))) return;
            stored.put(key, Base64.getEncoder().encodeToString(value.getBytes(UTF_8)));
        });
        if (found.isEmpty()) {
            api.write("POST", path("secrets"), PlainJson.object("apiVersion", "v1", "kind", "Secret",
                    "metadata", Map.of("name", secret, "labels", LABELS), "data", stored));
        } else {
            var changed = new LinkedHashMap<Object, Object>(found);
            changed.put("data", stored);
            api.write("PUT", path("secrets/" + secret), changed);
        }
        out.println((found.isEmpty() ? "created" : "updated") + " the Secret " + secret);
        return after;
    }

    private static Map<String, String> data(Map<?, ?> object) {
        var texts = new TreeMap<String, String>();
        if (object.get("data") instanceof Map<?, ?> data) {
            data.forEach((key, value) -> texts.put(key.toString(), value == null ? "" : value.toString()));
        }
        return texts;
    }

    private String path(String resource) {
        return "/api/v1/namespaces/" + name + "/" + resource;
    }
}
