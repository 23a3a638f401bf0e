package moldau.records.input;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import moldau.client.Event;
import moldau.records.json.PlainJson;
import moldau.records.value.FieldPath;

/// Makes records of the values of one [JsonFile], with the keys and timestamps that their fields give.
public record JsonRecords(JsonFile file, JsonOptions options) {
    /// @param wantsValues whether the taker needs [InputRecord#value]
    public void forEach(boolean wantsValues, Consumer<InputRecord> taker) throws IOException {
        boolean parses = wantsValues || options.keyField() != null || options.timeField() != null;
        String timePlace = options.timeField() == null ? null : place(options.timeField());
        file.forEach(parses, each -> {
            String key = field(each, options.keyField());
            String time = field(each, options.timeField());
            taker.accept(new InputRecord(each.line(), key == null ? null : key.getBytes(StandardCharsets.UTF_8),
                    time == null ? Event.NOW : options.times().timestampMs(each.line(), timePlace, time.strip()),
                    each.bytes(), each.parsed(), List.of(), Event.ANY));
        });
    }

    /// @param path null if the user has named no field
    private String field(JsonFile.Value value, String path) {
        if (path == null) return null;
        Object found = FieldPath.within(value.parsed(), path);
        // NaN is what pandas has for a missing value.
        if (found == null || found instanceof Double number && number.isNaN()) {
            if (options.allowsMissing()) return null;
            throw InputProblems.lacking(value.line(), place(path))
                    .hint("write a nested field like", "user.id, in the letter case of the file");
        }
        return switch (found) {
            case String text -> text;
            case BigDecimal number -> number.toPlainString();
            default -> PlainJson.write(found);
        };
    }

    private static String place(String path) {
        return "field " + InputProblems.quoted(path);
    }
}
