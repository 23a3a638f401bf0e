package moldau.records.input;

import java.io.ByteArrayOutputStream;
import moldau.base.Printable;
import moldau.base.failure.InputLimit;
import moldau.records.json.PlainJson;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonParserDelegate;

/// Takes single values out of a file's parser, and writes each token that it passes without the spaces around it.
final class CopyingParser extends JsonParserDelegate {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    /// One for all values, because setting it up costs as much as copying a small one.
    private final JsonGenerator out;
    private long line;

    /// @param json writes nothing between two values
    CopyingParser(JsonParser parser, JsonFactory json) {
        super(parser);
        out = json.createGenerator(ObjectWriteContext.empty(), bytes);
    }

    /// Takes the value at whose start the parser is, and leaves the parser at its end.
    JsonFile.Value take(boolean parses) {
        line = delegate.currentTokenLocation().getLineNr();
        bytes.reset();
        try {
            copy(delegate.currentToken());
            Object parsed = parses ? PlainJson.value(this) : null;
            while (!out.streamWriteContext().inRoot()) nextToken();
            out.flush();
            return new JsonFile.Value(line, bytes.toByteArray(), parsed);
        } catch (IllegalArgumentException e) {
            throw InputProblems.at(line, Printable.escape(e.getMessage()));
        }
    }

    @Override
    public JsonToken nextToken() {
        return copy(delegate.nextToken());
    }

    private JsonToken copy(JsonToken token) {
        // A number keeps its spelling, and so all its digits.
        if (token.isNumeric()) {
            out.writeNumber(delegate.getStringCharacters(), delegate.getStringOffset(), delegate.getStringLength());
        } else {
            out.copyCurrentEvent(delegate);
        }
        if (bytes.size() + out.streamWriteOutputBuffered() <= InputLimit.JSON_VALUE.max()) return token;
        throw InputProblems.at(line, InputLimit.JSON_VALUE.refusal("the value"))
                .hint("if the records are in one of its fields", "--array-field NAME")
                .hint("if it is one record", "raise max.request.size too");
    }
}
