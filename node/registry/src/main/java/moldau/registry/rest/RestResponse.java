package moldau.registry.rest;

import java.util.Map;
import moldau.registry.json.PlainJson;
import moldau.registry.rule.RegistryError;

/// An answer of HTTP.
///
/// @param headers beside the type
public record RestResponse(int status, String type, Map<String, String> headers, String body) {
    static final String CONFLUENT = "application/vnd.schemaregistry.v1+json";
    static final String JSON = "application/json";

    public static RestResponse of(RegistryError error) {
        return new RestResponse(error.status(), CONFLUENT, Map.of(),
                PlainJson.write(PlainJson.object("error_code", error.code(), "message", error.getMessage())));
    }

    static RestResponse text(String body) {
        return new RestResponse(200, CONFLUENT, Map.of(), body);
    }

    RestResponse as(String other) {
        return new RestResponse(status, other, headers, body);
    }
}
