package moldau.records.input;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Function;
import moldau.base.Printable;
import moldau.base.failure.Failure;
import moldau.records.json.JsonLimits;
import moldau.records.json.PlainJson;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/// Splits a file into JSON values: the elements of its one array, or else its values one after another. Only one value
/// at a time is in memory.
public final class JsonFile {
    /// Rejects duplicate field names, because JSON parsers disagree about which value wins.
    private static final JsonFactory JSON = JsonLimits.streamingFactory()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .rootValueSeparator("").build();

    /// @param line in which it begins
    /// @param bytes in UTF-8, without the spaces between tokens
    /// @param parsed as [PlainJson] represents values; null unless that was asked for
    public record Value(long line, byte[] bytes, Object parsed) {}

    private final Path file;
    private final Charset charset;
    private final String arrayField;
    /// The first token of the file's only top-level value; null unless the file has exactly one.
    private final JsonToken only;

    public JsonFile(Path file, JsonOptions options) throws IOException {
        this.file = file;
        this.charset = options.charset();
        this.arrayField = options.arrayField();
        this.only = read(parser -> {
            JsonToken first = parser.nextToken();
            return parser.skipChildren().nextToken() == null ? first : null;
        });
    }

    private <T> T read(Function<JsonParser, T> reading) throws IOException {
        try (JsonParser parser = open()) {
            try {
                return reading.apply(parser);
            } catch (StreamConstraintsException e) {
                // Unlike Jackson's other exceptions, this one does not know its place.
                throw InputProblems.at(parser.currentLocation().getLineNr(), PlainJson.reason(e));
            }
        } catch (JacksonException e) {
            throw malformed(e);
        }
    }

    /// Jackson tells the encodings of Unicode apart, and reads their byte-order marks.
    private JsonParser open() throws IOException {
        return charset.name().startsWith("UTF")
                ? JSON.createParser(ObjectReadContext.empty(), Files.newInputStream(file))
                : JSON.createParser(ObjectReadContext.empty(), Files.newBufferedReader(file, charset));
    }

    /// Describes the layout for the user.
    public String reading() {
        if (arrayField != null) return "the JSON array in " + InputProblems.quoted(arrayField);
        if (only == JsonToken.START_OBJECT) return "one JSON object (--array-field splits an array in it)";
        return only == JsonToken.START_ARRAY ? "a JSON array" : "JSON values";
    }

    /// @param parses whether the taker needs [Value#parsed]
    public void forEach(boolean parses, Consumer<Value> taker) throws IOException {
        read(parser -> {
            var values = new CopyingParser(parser, JSON);
            Runnable takeValue = () -> taker.accept(values.take(parses));
            while (parser.nextToken() != null) {
                long line = parser.currentTokenLocation().getLineNr();
                if (arrayField == null && only == JsonToken.START_ARRAY) {
                    elements(parser, takeValue);
                } else if (arrayField == null) {
                    takeValue.run();
                } else if (!elementsOf(arrayField, parser, takeValue)) {
                    throw InputProblems.at(line, "the value has no array " + InputProblems.quoted(arrayField));
                }
            }
            return null;
        });
    }

    /// @return whether the parser's value has an array at this path
    private static boolean elementsOf(String path, JsonParser parser, Runnable takeValue) {
        if (parser.currentToken() != JsonToken.START_OBJECT) return false;
        boolean isFound = false;
        for (String name; (name = parser.nextName()) != null; parser.skipChildren()) {
            if (parser.nextToken() == JsonToken.START_ARRAY && name.equals(path)) {
                elements(parser, takeValue);
                isFound = true;
            } else if (path.startsWith(name + ".")) {
                isFound |= elementsOf(path.substring(name.length() + 1), parser, takeValue);
            }
        }
        return isFound;
    }

    /// A whole array may stand in one line, so an error also says which element is meant.
    private static void elements(JsonParser parser, Runnable takeValue) {
        for (long number = 1; parser.nextToken() != JsonToken.END_ARRAY; number++) {
            try {
                takeValue.run();
            } catch (Failure bad) {
                throw bad.hint("element of the array", Long.toString(number));
            }
        }
    }

    private Failure malformed(JacksonException e) {
        if (e.getCause() instanceof CharacterCodingException) {
            return InputProblems.ofEncoding(InputProblems.of("the text is not valid " + charset));
        }
        Failure failure = InputProblems.of(Printable.escape(PlainJson.complaint(e)));
        return failure.getMessage().contains("UTF-8") ? InputProblems.ofEncoding(failure) : failure;
    }
}
