package moldau.log.tier;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import moldau.base.fault.Malformed;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// One JSON object of a [SegmentManifest], with its fields by name. Every method throws `Malformed` if a field is
/// missing or of another type.
final class ManifestFields {
    private static final JsonFactory JSON = new JsonFactory();

    private final Map<String, Object> all = new LinkedHashMap<>();

    private ManifestFields() {}

    static ManifestFields parse(String text) {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), text)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new Malformed("a manifest that is not a JSON object");
            }
            ManifestFields fields = read(parser);
            if (parser.nextToken() != null) throw new Malformed("a manifest with text after its end");
            return fields;
        } catch (JacksonException e) {
            throw new Malformed("a manifest that is not valid JSON: " + e.getOriginalMessage());
        }
    }

    /// No field that is used is an array or a fraction, so those are passed over.
    private static ManifestFields read(JsonParser parser) {
        var fields = new ManifestFields();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            switch (parser.nextToken()) {
                case START_OBJECT -> fields.all.put(name, read(parser));
                case VALUE_STRING -> fields.all.put(name, parser.getString());
                case VALUE_NUMBER_INT -> fields.all.put(name, parser.getLongValue());
                case VALUE_TRUE, VALUE_FALSE -> fields.all.put(name, parser.getBooleanValue());
                case VALUE_NULL -> fields.all.remove(name);
                default -> {
                    parser.skipChildren();
                    fields.all.put(name, parser.currentToken());
                }
            }
        }
        return fields;
    }

    Set<String> names() {
        return all.keySet();
    }

    boolean has(String name) {
        return all.containsKey(name);
    }

    ManifestFields object(String name) {
        return field(name, ManifestFields.class);
    }

    String text(String name) {
        return field(name, String.class);
    }

    boolean flag(String name) {
        return field(name, Boolean.class);
    }

    long number(String name) {
        return field(name, Long.class);
    }

    int size(String name) {
        long size = number(name);
        if (size < 0 || size > Integer.MAX_VALUE) throw new Malformed("a manifest whose " + name + " is " + size);
        return (int) size;
    }

    private <T> T field(String name, Class<T> type) {
        if (!type.isInstance(all.get(name))) throw new Malformed("a manifest without a valid " + name);
        return type.cast(all.get(name));
    }
}
