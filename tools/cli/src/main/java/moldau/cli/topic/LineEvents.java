package moldau.cli.topic;

import java.util.HashSet;
import java.util.function.BiConsumer;
import moldau.base.Utf8Text;
import moldau.base.failure.Failure;
import moldau.cli.terminal.Lines;
import moldau.cli.terminal.Terminal;
import moldau.client.Event;
import moldau.records.input.InputProblems;
import moldau.records.input.InputRecord;

/// Makes the records of an input's lines.
record LineEvents(RecordOptions options, Encodings encodings, Parting parting, CarriedPartitions carried) {
    static LineEvents of(
            Terminal terminal, RecordOptions options, Encodings encodings, Parting parting, PlacingProducer target) {
        var said = new HashSet<String>();
        BiConsumer<String, String> notices = (kind, text) -> {
            if (said.add(kind)) terminal.err().println("% " + text);
        };
        return new LineEvents(options, encodings, parting, new CarriedPartitions(target, notices));
    }

    /// @return null for a blank line that cannot be a record, such as editors leave at the end of a file
    RecordImport.Row of(byte[] read, long number) {
        boolean isStart = number == 1 && !parting.isWhole();
        if (isStart) BinaryInput.refuseUtf16(read, null);
        byte[] line = isStart ? Utf8Text.withoutMark(read) : read;
        boolean isBlank = isBlank(line);
        if (isBlank && options.isJson) return null;
        if (isBlank && !parting.isWhole() && !fits(line, number)) return null;
        Event event = options.of(line, number);
        return new RecordImport.Row(() -> event, checked(encodings.apply(event, number), number));
    }

    /// Whether the format and the named schemas take the line. The topic may still refuse its key.
    private boolean fits(byte[] line, long number) {
        try {
            new Encodings(encodings.key(), encodings.value()).apply(options.of(line, number), number);
            return true;
        } catch (Failure _) {
            return false;
        }
    }

    /// A record of a CSV or JSON file, with what the command line gives to all records.
    RecordImport.Row completed(InputRecord record) {
        Object typed = encodings.value() == null ? null : record.value();
        Event event = options.completed(record, typed == null ? record.plainValue() : null);
        Event encoded = carried.exported(encodings.apply(event, typed, record.line()), record.partition());
        return new RecordImport.Row(
                () -> options.completed(record, record.plainValue()), checked(encoded, record.line()));
    }

    private Event checked(Event encoded, long line) {
        return options.partition == Event.ANY ? carried.checked(encoded, line) : encoded;
    }

    /// Refuses an input whose first line shows that its lines are no records.
    ///
    /// @param rest the lines after the first
    /// @param name null for standard input
    void checkStart(byte[] first, Lines rest, String name) {
        if (parting.delimiter() != null) return;
        if (InputFiles.isGzip(first)) {
            throw InputProblems.of("the input is compressed with gzip")
                    .hint("to send its lines", "name the file, or unpack it with zcat")
                    .hint("to send it as one record", "--whole");
        }
        BinaryInput.refuseUtf16(first, name);
        if (!InputFiles.isRegular(name)) BinaryInput.refusePiped(first, rest, !options.hasFormat(), name);
        JsonStart start = options.hasFormat() ? JsonStart.OTHER : JsonStart.of(Utf8Text.withoutMark(first));
        // A schema says whether an array is one value, and so does a second line.
        boolean isOnlyArray = start == JsonStart.ARRAY && encodings.value() == null && isBlank(rest.peek());
        if (start == JsonStart.INDENTED || isOnlyArray) throw JsonStart.refusal(name);
    }

    private static boolean isBlank(byte[] line) {
        for (byte each : line) if (each != ' ' && each != '\t' && each != '\r' && each != '\n') return false;
        return true;
    }
}
