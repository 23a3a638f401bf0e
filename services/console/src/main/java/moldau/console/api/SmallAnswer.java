package moldau.console.api;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import moldau.http.Call;
import tools.jackson.core.JsonGenerator;

/// Sends a JSON response that is small enough to be built in memory, from maps, lists, strings, booleans and integers.
final class SmallAnswer {
    private SmallAnswer() {}

    static void send(Call call, Map<String, ?> answer) throws IOException {
        call.json(json -> write(json, answer));
    }

    private static void write(JsonGenerator json, Object value) {
        switch (value) {
            case Map<?, ?> map -> {
                json.writeStartObject();
                map.forEach((name, each) -> write(json.writeName((String) name), each));
                json.writeEndObject();
            }
            case List<?> list -> {
                json.writeStartArray();
                for (Object each : list) write(json, each);
                json.writeEndArray();
            }
            case Number number -> json.writeNumber(number.longValue());
            case Boolean flag -> json.writeBoolean(flag);
            default -> json.writeString((String) value);
        }
    }
}
