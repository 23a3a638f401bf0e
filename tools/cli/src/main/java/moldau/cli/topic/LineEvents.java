package moldau.cli.topic;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.function.BiConsumer;
import moldau.base.Utf8Text;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.json.JsonStart;
import moldau.cli.terminal.Terminal;
import moldau.client.Event;
import moldau.records.format.EpochUnit;
import moldau.records.json.NotFinite;

/// Makes the records of an input's lines.
///
/// @param notices prints the first notice of each kind, given the kind and the text
record LineEvents(RecordOptions options, Encodings encodings, Parting parting, CarriedPartitions carried,
        BiConsumer<String, String> notices) {
    static LineEvents of(
            Terminal terminal, RecordOptions options, Encodings encodings, Parting parting, PlacingProducer target) {
        var said = new HashSet<String>();
        BiConsumer<String, String> notices = (kind, text) -> {
            if (said.add(kind)) terminal.err().println("% " + text);
        };
        return new LineEvents(options, encodings, parting, new CarriedPartitions(target, notices), notices);
    }

    String topic() {
        return options.topic;
    }

    /// @return null for a blank line that cannot be a record, such as editors leave at the end of a file
    RecordImport.Row of(byte[] read, long number) {
        boolean isStart = number == 1 && !parting.isWhole();
        if (isStart) BinaryInput.refuseUtf16(read, null);
        byte[] line = isStart ? Utf8Text.withoutMark(read) : read;
        boolean isBlank = isBlank(line);
        if (isBlank && options.isJson) return null;
        if (number == 1 && parting.delimiter() == null) doubtLines(line);
        if (number > 1 && parting.delimiter() == null && BinaryInput.hasZeroInside(line)) {
            notices.accept("binary", "line " + number + " has binary data, and each line becomes a record; --whole"
                    + " sends the input as one record");
        }
        try {
            Event event = options.of(line, number);
            if (event.timestampMs() != Event.NOW) doubtTime(event.timestampMs(), number);
            return row(event, number);
        } catch (Failure misfit) {
            if (!parting.isWhole() && isBlank) return null;
            throw misfit;
        }
    }

    /// A record of a CSV or JSON file, with what the command line gives to all records.
    RecordImport.Row completed(Event event, long line) {
        RecordImport.Row row = row(options.completed(event), line);
        if (encodings.value() == null && event.value() != null) doubtNumbers(event.value(), line);
        return row;
    }

    private RecordImport.Row row(Event read, long line) {
        Event encoded = encodings.apply(read, line);
        return new RecordImport.Row(read, options.partition == Event.ANY ? carried.checked(encoded, line) : encoded);
    }

    private void doubtLines(byte[] first) {
        if (InputFiles.isGzip(first)) {
            throw Failure.of(Exit.FAILED, "M-2017 INPUT_DOES_NOT_FIT", "the input is compressed with gzip")
                    .hint("to send its lines", "name the file, or unpack it with zcat")
                    .hint("to send it as one record", "--whole");
        }
        if (BinaryInput.format(first) instanceof String format) {
            notices.accept("binary", "the input is " + format + ", and stays one record only because it has no line"
                    + " break; --whole sends any input as one record");
        }
        if (JsonStart.of(first) == JsonStart.OTHER) return;
        notices.accept("lines", "each line becomes a record, but the input looks like a JSON array or indented JSON;"
                + " --json-values sends each of its values");
    }

    private void doubtNumbers(byte[] value, long line) {
        boolean isStructure = value.length > 0 && (value[0] == '{' || value[0] == '[');
        if (!isStructure || !NotFinite.occursIn(new String(value, StandardCharsets.ISO_8859_1))) return;
        notices.accept("numbers", "line " + line + " has NaN or an infinity, which is stored as Python writes it;"
                + " strict readers of JSON refuse that");
    }

    private void doubtTime(long timestampMs, long line) {
        String doubt = EpochUnit.MILLISECONDS.doubtAbout(BigDecimal.valueOf(timestampMs));
        if (doubt != null) notices.accept("time", "line " + line + ": the timestamp " + doubt);
    }

    private static boolean isBlank(byte[] line) {
        for (byte each : line) if (each != ' ' && each != '\t' && each != '\r') return false;
        return true;
    }
}
