package moldau.cli.topic;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.regex.Pattern;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.terminal.Lines;
import moldau.cli.topic.RecordImport.Input;
import moldau.cli.topic.RecordImport.Row;
import moldau.records.csv.CsvFile;
import moldau.records.csv.CsvOptions;
import moldau.records.format.FieldType;
import moldau.records.input.JsonFile;
import moldau.records.input.JsonOptions;
import moldau.records.input.JsonRecords;

/// Decides whether the inputs of `moldau produce` are an import, which is checked as a whole, and reads each as CSV,
/// as JSON or as lines. The name null stands for standard input.
final class ImportInputs {
    private static final Pattern DOCUMENT_NAME = Pattern.compile("(?is).*\\.(geo)?json(\\.gz)?");
    private static final Pattern JSON_NAME = Pattern.compile("(?is).*\\.(geo|nd)?jsonl?(\\.gz)?");

    private final Arguments given;
    /// Null without `--csv`.
    private final CsvOptions csv;
    private final JsonOptions json;
    private final InputFiles files;
    private final LineEvents lines;

    @FunctionalInterface
    private interface Rows {
        void forEach(ObjLongConsumer<Row> taker) throws IOException;
    }

    private record Opened(String name, String reading, Rows rows) implements Input {
        @Override
        public void forEach(ObjLongConsumer<Row> taker) {
            try {
                rows.forEach(taker);
            } catch (IOException e) {
                throw InputFiles.unreadable(name, e);
            }
        }
    }

    ImportInputs(Arguments given, CsvOptions csv, JsonOptions json, InputFiles files, LineEvents lines) {
        this.given = given;
        this.csv = csv;
        this.json = json;
        this.files = files;
        this.lines = lines;
    }

    /// Refuses the files that would be cut at line breaks although those end no records. Nothing is written by then.
    void refuseCuts(List<String> names) {
        if (lines.parting().delimiter() != null) return;
        for (String each : names) {
            try {
                byte[] start = files.firstBytes(each, BinaryInput.EXAMINED_BYTES);
                if (csv != null || given.has("--format") || isJsonDocument(each)) {
                    BinaryInput.refuseFormat(start, each);
                } else {
                    BinaryInput.refuseLines(start, each, () -> files.lineBreaks(each));
                    if (files.start(each) == JsonStart.INDENTED) throw JsonStart.refusal(each);
                }
            } catch (Failure bad) {
                throw RecordImport.unwritten(bad, null);
            }
        }
    }

    boolean isImport(List<String> names) {
        if (csv != null) return true;
        if (names.stream().anyMatch(each -> isJsonDocument(each) || isCompressedLines(each))) return true;
        // Any line could be invalid JSON, so such files are validated completely before a record is sent.
        return mustBeJson() && names.stream().allMatch(InputFiles::isRegular);
    }

    private boolean mustBeJson() {
        return given.has("--json") || lines.encodings().value() != null;
    }

    /// With `--whole` or a delimiter, the compressed bytes may be what is to be sent.
    private boolean isCompressedLines(String name) {
        return lines.parting().delimiter() == null && files.isCompressed(name);
    }

    /// Whether the input is split by its JSON, because the user says so or because its lines cannot be its records.
    private boolean isJsonDocument(String name) {
        if (ImportArguments.isJson(given)) return true;
        if (lines.parting().delimiter() != null || given.has("--format")) return false;
        boolean needsObjects = given.has("--json") || !schemaFields().isEmpty();
        // Do not look ahead in standard input, because an empty line is a tombstone that must be sent without delay.
        if (name == null && given.has("--tombstone")) return false;
        // A schema without fields may be that of an array, which is then one value.
        boolean isDocument = name != null && DOCUMENT_NAME.matcher(name).matches() && !mustBeJson();
        if (needsObjects || isDocument) return files.start(name) != JsonStart.OTHER;
        return name != null && JSON_NAME.matcher(name).matches() && files.start(name) == JsonStart.INDENTED;
    }

    private Map<String, FieldType> schemaFields() {
        return lines.encodings().value() == null ? Map.of() : lines.encodings().value().fields();
    }

    /// @return empty if it has no rows
    Optional<Input> open(String name) {
        try {
            return Optional.ofNullable(csv != null ? asCsv(name) : isJsonDocument(name) ? asJson(name) : asLines(name));
        } catch (IOException e) {
            throw RecordImport.unwritten(InputFiles.unreadable(name, e), null);
        } catch (Failure bad) {
            throw RecordImport.unwritten(bad, name);
        }
    }

    /// A pipe can be examined only now that it has been copied.
    private Path asText(String name) throws IOException {
        Path file = files.rereadable(name);
        BinaryInput.refuseFormat(files.firstBytes(file.toString(), BinaryInput.EXAMINED_BYTES), name);
        return file;
    }

    private Input asCsv(String name) throws IOException {
        CsvFile file = CsvFile.open(asText(name), csv, schemaFields(), files.notices(name));
        if (file == null) return null;
        boolean isEncoded = lines.encodings().value() != null;
        return new Opened(name, file.reading(),
                taker -> file.forEach(isEncoded, row -> taker.accept(lines.completed(row), row.line())));
    }

    private Input asJson(String name) throws IOException {
        var file = new JsonFile(asText(name), json);
        if (given.has("--json")) {
            return new Opened(name, file.reading(), taker ->
                    file.forEach(false, each -> taker.accept(lines.of(each.bytes(), each.line()), each.line())));
        }
        boolean isEncoded = lines.encodings().value() != null;
        return new Opened(name, file.reading(), taker -> new JsonRecords(file, json)
                .forEach(isEncoded, each -> taker.accept(lines.completed(each), each.line())));
    }

    private Input asLines(String name) throws IOException {
        Path file = lines.parting().delimiter() == null ? files.rereadable(name) : Path.of(name);
        return new Opened(name, isCompressedLines(name) ? "lines, compressed with gzip" : null, taker -> {
            try (InputStream in = Files.newInputStream(file)) {
                Lines all = lines.parting().lines(in);
                long number = 1;
                for (byte[] line; (line = all.next()) != null; number++) {
                    if (number == 1) lines.checkStart(line, all, name);
                    Row row = lines.of(line, number);
                    if (row != null) taker.accept(row, number);
                }
            }
        });
    }
}
