package moldau.cli.json;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import moldau.base.Printable;
import moldau.client.Event;
import moldau.records.csv.CsvProblems;
import moldau.records.csv.CsvTimes;
import moldau.records.json.PlainJson;
import moldau.records.value.FieldPath;

/// Makes records of the values of one [JsonFile], with the keys and timestamps that their fields give.
public final class JsonRecords {
    private final JsonFile file;
    private final JsonOptions options;
    private final Set<String> said = new HashSet<>();
    private final Consumer<String> notice;
    private final CsvTimes.UnitReport units;

    /// @param notice is told once what was guessed or missing, however often the file is read
    public JsonRecords(JsonFile file, JsonOptions options, Consumer<String> notice) {
        this.file = file;
        this.options = options;
        this.notice = notice;
        this.units = new CsvTimes.UnitReport(options.times(), notice);
    }

    public void forEach(String topic, ObjLongConsumer<Event> taker) throws IOException {
        var keys = new Field(options.keyField());
        var times = new Field(options.timeField());
        var count = new AtomicLong();
        file.forEach((value, line) -> {
            boolean isFirst = count.getAndIncrement() == 0;
            Object tree = isFirst || keys.path != null || times.path != null ? parse(value, line) : null;
            if (isFirst) suggestArray(tree);
            String key = keys.textIn(tree, line);
            String time = times.textIn(tree, line);
            taker.accept(new Event(topic, Event.ANY, time == null ? Event.NOW : timestampMs(time.strip(), line),
                    key == null ? null : key.getBytes(StandardCharsets.UTF_8), value, List.of()), line);
        });
        keys.finish(count.get(), "they have no key");
        times.finish(count.get(), "their timestamp is the present");
    }

    private static Object parse(byte[] value, long line) {
        try {
            return PlainJson.readRecord(new String(value, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            throw CsvProblems.at(line, Printable.escape(e.getMessage()));
        }
    }

    /// GeoJSON and the responses of most APIs wrap their records in one object.
    private void suggestArray(Object first) {
        if (!file.isOneObject() || options.arrayField() != null) return;
        ((Map<?, ?>) first).forEach((name, field) -> {
            if (!(field instanceof List<?> list && list.size() > 1 && list.getFirst() instanceof Map)) return;
            sayOnce("array", "the input is one object, and so one record; --array-field "
                    + CsvProblems.quoted((String) name) + " would send the " + list.size() + " elements of that field");
        });
    }

    private long timestampMs(String text, long line) {
        String place = "field " + CsvProblems.quoted(options.timeField());
        long ms = options.times().timestampMs(line, place, text);
        units.see(line, place, text);
        if (options.times().isUnclear(text)) sayOnce("zone", options.times().unclearNotice(line));
        return ms;
    }

    private void sayOnce(String subject, String text) {
        if (said.add(subject)) notice.accept(text);
    }

    /// The field for the key or the time, and the records that lack it.
    private final class Field {
        /// Null if the user has named none.
        private final String path;
        private long missing;
        private long firstMissingLine;

        Field(String path) {
            this.path = path;
        }

        String textIn(Object value, long line) {
            if (path == null) return null;
            // NaN is what pandas has for a missing value.
            Object found = FieldPath.within(value, path);
            if (found instanceof Double number && number.isNaN()) found = null;
            if (found == null && missing++ == 0) firstMissingLine = line;
            return switch (found) {
                case null -> null;
                case String text -> text;
                case BigDecimal number -> number.toPlainString();
                default -> PlainJson.write(found);
            };
        }

        void finish(long records, String consequence) {
            if (missing == 0) return;
            String name = CsvProblems.quoted(path);
            if (missing == records) {
                throw CsvProblems.of("no record has the field " + name)
                        .hint("write a nested field like", "user.id, in the letter case of the file");
            }
            sayOnce(consequence, "records without the field " + name + ": " + missing + ", the first in line "
                    + firstMissingLine + "; " + consequence);
        }
    }
}
