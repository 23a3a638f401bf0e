package moldau.cli.json;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.ObjLongConsumer;
import moldau.base.Printable;
import moldau.base.failure.Failure;
import moldau.records.csv.CsvEncoding;
import moldau.records.csv.CsvProblems;
import moldau.records.json.PlainJson;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/// Splits a file into JSON values: the elements of its one array, or else its values one after another. Only one value
/// at a time is in memory.
public final class JsonFile {
    /// Rejects duplicate field names, because JSON parsers disagree about which value wins.
    private static final JsonFactory JSON = JsonFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS).build();
    /// Far more than a record may have by default, and little enough for the heap to hold a tree of it.
    private static final long VALUE_BYTES_MAX = Runtime.getRuntime().maxMemory() / 64;

    private final Path file;
    private final CsvEncoding encoding;
    private final String arrayField;
    /// The first token of the file's only top-level value; null unless the file has exactly one.
    private final JsonToken only;

    public JsonFile(Path file, JsonOptions options) throws IOException {
        this.file = file;
        this.encoding = CsvEncoding.of(file, options.charset());
        this.arrayField = options.arrayField();
        try (JsonParser parser = open()) {
            JsonToken first = parser.nextToken();
            only = parser.skipChildren().nextToken() == null ? first : null;
        } catch (JacksonException e) {
            throw malformed(e);
        }
    }

    private JsonParser open() throws IOException {
        return JSON.createParser(ObjectReadContext.empty(), encoding.open(file));
    }

    boolean isOneObject() {
        return only == JsonToken.START_OBJECT;
    }

    /// Describes the detected layout and encoding for the user.
    public String reading() {
        return (arrayField != null ? "the JSON array in " + CsvProblems.quoted(arrayField)
                : only == JsonToken.START_ARRAY ? "a JSON array" : "JSON values") + ", " + encoding.charset().name();
    }

    /// Gives each value without its spaces, in UTF-8, with the line in which it begins.
    public void forEach(ObjLongConsumer<byte[]> taker) throws IOException {
        try (JsonParser parser = open()) {
            while (parser.nextToken() != null) {
                long line = parser.currentTokenLocation().getLineNr();
                if (arrayField == null && only == JsonToken.START_ARRAY) {
                    elements(parser, taker);
                } else if (arrayField == null) {
                    taker.accept(compact(parser, line), line);
                } else if (!elementsOf(arrayField, parser, taker)) {
                    throw CsvProblems.at(line, "the value has no array " + CsvProblems.quoted(arrayField));
                }
            }
        } catch (JacksonException e) {
            throw malformed(e);
        }
    }

    /// @return whether the parser's value has an array at this path
    private static boolean elementsOf(String path, JsonParser parser, ObjLongConsumer<byte[]> taker) {
        if (parser.currentToken() != JsonToken.START_OBJECT) return false;
        boolean isFound = false;
        for (String name; (name = parser.nextName()) != null; parser.skipChildren()) {
            if (parser.nextToken() == JsonToken.START_ARRAY && name.equals(path)) {
                elements(parser, taker);
                isFound = true;
            } else if (path.startsWith(name + ".")) {
                isFound |= elementsOf(path.substring(name.length() + 1), parser, taker);
            }
        }
        return isFound;
    }

    /// A whole array may stand in one line, so an error also says which element is meant.
    private static void elements(JsonParser parser, ObjLongConsumer<byte[]> taker) {
        for (long number = 1; parser.nextToken() != JsonToken.END_ARRAY; number++) {
            long line = parser.currentTokenLocation().getLineNr();
            try {
                taker.accept(compact(parser, line), line);
            } catch (Failure bad) {
                throw bad.hint("element of the array", Long.toString(number));
            }
        }
    }

    private static byte[] compact(JsonParser parser, long line) {
        var bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), bytes)) {
            do {
                // A number keeps its spelling, and so all its digits.
                if (parser.currentToken().isNumeric()) out.writeNumber(parser.getString());
                else out.copyCurrentEvent(parser);
                if (bytes.size() > VALUE_BYTES_MAX) {
                    throw CsvProblems.at(line, "the value is larger than " + (VALUE_BYTES_MAX >> 10) + " KiB")
                            .hint("if the records are in one of its fields", "--array-field NAME")
                            .hint("if it is one record", "raise max.request.size, and the heap with KAFKA_HEAP_OPTS");
                }
            } while (!out.streamWriteContext().inRoot() && parser.nextToken() != null);
        }
        return bytes.toByteArray();
    }

    private static Failure malformed(JacksonException e) {
        return CsvProblems.of(Printable.escape(PlainJson.complaint(e)));
    }
}
