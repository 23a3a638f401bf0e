package moldau.cli.topic;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import moldau.cli.options.Arguments;
import moldau.client.Event;
import moldau.records.input.InputProblems;
import moldau.records.input.InputRecord;
import moldau.records.input.InputTimes;
import moldau.wire.batch.Header;

/// What the command line says about each record: its key, headers and partition, and the format of a line.
final class RecordOptions {
    final String topic;
    private final byte[] key;
    private final List<Header> headers = new ArrayList<>();
    final int partition;
    private final Cutting format;
    final boolean isJson;
    private final boolean emptyIsNull;
    private final InputTimes times;

    RecordOptions(Arguments given, String topic) {
        this.topic = topic;
        String text = given.get("--key", null);
        key = text == null ? null : text.getBytes(StandardCharsets.UTF_8);
        for (String each : given.all("--header")) {
            int at = each.indexOf('=') > 0 ? each.indexOf('=') : each.indexOf(':');
            if (at <= 0) throw given.grammar().misused("--header needs name=value, not '" + each + "'");
            headers.add(Header.of(each.substring(0, at), each.substring(at + 1)));
        }
        partition = given.integer("--partition", Event.ANY, 0);
        Format wanted = given.has("--format") ? Format.parse(given.get("--format", ""), given.grammar()) : null;
        format = wanted == null ? null : new Cutting(wanted, given.grammar());
        check(given);
        isJson = given.has("--json");
        emptyIsNull = given.has("--tombstone");
        times = ImportArguments.times(given);
    }

    /// Rejects combinations of options in which one option would be ignored.
    private void check(Arguments given) {
        for (String each : List.of("--format", "--key", "--header", "--tombstone")) given.exclude("--json", each);
        for (String each : List.of("--json", "--whole", "--delimiter", "--format")) given.exclude("--csv", each);
        given.exclude("--key", "--key-column");
        if (format == null) return;
        if (format.has('k')) given.exclude("--key", "--format");
        if (format.has('p')) given.exclude("--partition", "--format");
    }

    /// A record of an imported file, with the partition, key and headers that the command line gives to all records.
    Event completed(InputRecord row, byte[] value) {
        return new Event(topic, partition, row.timestampMs(), key == null ? row.key() : key, value,
                joined(row.headers(), headers));
    }

    private static List<Header> joined(List<Header> first, List<Header> second) {
        if (first.isEmpty() || second.isEmpty()) return first.isEmpty() ? second : first;
        var all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }

    boolean hasFormat() {
        return format != null;
    }

    Event of(byte[] line, long number) {
        if (isJson) return JsonEvents.read(topic, line, number, partition, times);
        byte[] value = emptyIsNull && line.length == 0 ? null : line;
        return format == null ? new Event(topic, partition, Event.NOW, key, value, headers) : cut(line, number);
    }

    private Event cut(byte[] line, long number) {
        Cutting.Parts parts;
        try {
            parts = format.of(line, time -> times.ofMilliseconds(number, time));
        } catch (Cutting.Misfit misfit) {
            throw InputProblems.at(number, misfit.getMessage());
        }
        byte[] value = parts.value();
        if (emptyIsNull && value != null && value.length == 0) value = null;
        return new Event(topic, partition == Event.ANY ? parts.partition() : partition, parts.timestampMs(),
                parts.key() == null ? key : parts.key(), value, joined(headers, parts.headers()));
    }
}
