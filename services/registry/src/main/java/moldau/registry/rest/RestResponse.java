package moldau.registry.rest;

import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import moldau.records.json.PlainJson;
import moldau.records.subject.RegistryError;

/// An HTTP response.
///
/// @param headers all headers except the content type
/// @param text null if the body is a list
/// @param items the elements of a body that is a JSON list, and otherwise null. Such a list can hold all schemas, so it
///     is written item by item.
public record RestResponse(int status, String type, Map<String, String> headers, String text, List<?> items) {
    static final String CONFLUENT = "application/vnd.schemaregistry.v1+json";
    static final String JSON = "application/json";

    public RestResponse(int status, String type, Map<String, String> headers, String body) {
        this(status, type, headers, body, null);
    }

    public static RestResponse of(RegistryError error) {
        return new RestResponse(error.status(), CONFLUENT, Map.of(),
                PlainJson.write(PlainJson.object("error_code", error.code(), "message", error.getMessage())));
    }

    static RestResponse text(String body) {
        return new RestResponse(200, CONFLUENT, Map.of(), body);
    }

    static RestResponse json(Object value) {
        return value instanceof List<?> items ? new RestResponse(200, CONFLUENT, Map.of(), null, items)
                : text(PlainJson.write(value));
    }

    RestResponse as(String other) {
        return new RestResponse(status, other, headers, text, items);
    }

    /// The whole body at once.
    public String body() {
        return items == null ? text : PlainJson.write(items);
    }

    /// The body as a client would parse it. The items of a list are made only when they are looked at.
    Object parsed() {
        return items == null ? PlainJson.read(text) : lazily(items, each -> PlainJson.read(PlainJson.write(each)));
    }

    /// Returns a view that maps each element on access, and caches nothing.
    static <T> List<Object> lazily(List<T> all, Function<T, Object> item) {
        return new AbstractList<>() {
            @Override
            public Object get(int index) {
                return item.apply(all.get(index));
            }

            @Override
            public int size() {
                return all.size();
            }
        };
    }
}
