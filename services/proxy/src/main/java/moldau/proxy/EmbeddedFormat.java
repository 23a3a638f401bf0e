package moldau.proxy;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.records.subject.SchemaType;

/// How keys and values are encoded inside the JSON of a request or response.
enum EmbeddedFormat {
    BINARY(null), JSON(null), TEXT(null),
    AVRO(SchemaType.AVRO), JSONSCHEMA(SchemaType.JSON), PROTOBUF(SchemaType.PROTOBUF);

    private static final Pattern MEDIA_TYPE = Pattern.compile("application/vnd\\.kafka\\.(\\w+)\\.v[12]\\+json");

    /// Null for a format without a schema.
    final SchemaType schemaType;

    EmbeddedFormat(SchemaType schemaType) {
        this.schemaType = schemaType;
    }

    static EmbeddedFormat named(String name, int errorCode) {
        if (name.equalsIgnoreCase("string")) return TEXT;
        for (EmbeddedFormat each : values()) if (each.name().equalsIgnoreCase(name)) return each;
        throw new ProxyError(errorCode, "the format must be binary, json, text, avro, jsonschema or protobuf, not '"
                + name + "'");
    }

    /// @return null if the header names no format
    static EmbeddedFormat inHeader(String header, int errorCode) {
        Matcher found = MEDIA_TYPE.matcher(header == null ? "" : header);
        return found.find() ? named(found.group(1), errorCode) : null;
    }

    /// Whether a header `Accept` names this format among others, or names none.
    boolean isAcceptedBy(String header) {
        List<String> named = MEDIA_TYPE.matcher(header == null ? "" : header).results().map(it -> it.group(1)).toList();
        return named.isEmpty() || named.stream().anyMatch(each -> named(each, ProxyError.WRONG_FORMAT) == this);
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    String mediaType() {
        return "application/vnd.kafka." + label() + ".v2+json";
    }

    /// The bytes of a key, value or header in a format without a schema.
    byte[] bytes(JsonSlice data) {
        assert schemaType == null : this;
        if (data.isNull()) return null;
        if (this == JSON) return CompactJson.of(data);
        if (!data.isString()) throw new ProxyError(ProxyError.BAD_REQUEST, label() + " data must be a string");
        if (this == TEXT) return data.string().getBytes(StandardCharsets.UTF_8);
        try {
            return Base64.getDecoder().decode(data.string().replace("\n", "").replace("\r", ""));
        } catch (IllegalArgumentException e) {
            throw new ProxyError(ProxyError.BAD_REQUEST, "binary data must be Base64");
        }
    }
}
