package moldau.apply;

import java.io.IOException;
import java.io.StringReader;
import java.util.Objects;
import moldau.base.failure.InputLimit;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/// What the library's parser finds in a text, one event at a time. Wrong syntax, and a text or a nesting past its
/// limit, is a [FileProblem].
final class YamlEvents {
    /// With each piece that it reads, the library copies all that it has of the current token. With small pieces, the
    /// time for a long token would grow with the square of its length.
    private static final int PIECE_CHARS = 128 << 10;

    private final String text;
    private final StreamReader reader;
    private final Parser parser;
    private int depth;
    private boolean hasFailed;

    YamlEvents(String text) {
        LoadSettings settings = LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE)
                .setBufferSize(Math.min(PIECE_CHARS, text.length() + 2)).build();
        this.text = text;
        this.reader = new StreamReader(settings, new Pieces());
        this.parser = new ParserImpl(settings, reader);
    }

    /// The library holds a token with eight bytes for each character, so an endless one is refused before it ends.
    private final class Pieces extends StringReader {
        private int codePoints;

        Pieces() {
            super(text);
        }

        @Override
        public int read(char[] into, int from, int length) throws IOException {
            if (codePoints - reader.getIndex() > InputLimit.YAML_TEXT.max() + PIECE_CHARS) {
                throw past(InputLimit.YAML_TEXT, reader.getLine() + 1);
            }
            int count = super.read(into, from, length);
            if (count > 0) codePoints += Character.codePointCount(into, from, count);
            return count;
        }
    }

    Event next() {
        Event event = parsed();
        if (event instanceof CollectionEndEvent) depth--;
        if (event instanceof CollectionStartEvent && ++depth > InputLimit.YAML_DEPTH.max()) {
            throw past(InputLimit.YAML_DEPTH, line(event));
        }
        if (event instanceof ScalarEvent scalar && scalar.getValue().length() > InputLimit.YAML_TEXT.max()) {
            throw past(InputLimit.YAML_TEXT, line(event));
        }
        return event;
    }

    /// Throws the problem that the rest of the text has, unless one was thrown already.
    void checkRest() {
        while (!hasFailed && next().getEventId() != Event.ID.StreamEnd) {
            // Only the problems matter.
        }
    }

    /// Ends the reading, because it has reached a limit.
    FileProblem past(InputLimit limit, int line) {
        return failed(line, limit.refusal("the file"));
    }

    /// Ends the reading, because the text is no YAML.
    FileProblem invalid(int line, String problem) {
        String hint = problem.contains("alias") ? "; a text that begins with * needs quotes" : "";
        if (text.startsWith("```")) hint += "; remove the lines with ```, which are Markdown's";
        int invisible = InvisibleCharacters.first(text);
        if (invisible >= 0) {
            hint += "; line " + firstLineWith(invisible) + " has " + InvisibleCharacters.named(invisible);
        }
        return failed(line, "invalid YAML: " + problem + hint);
    }

    static int line(Event event) {
        return event.getStartMark().orElseThrow().getLine() + 1;
    }

    private Event parsed() {
        try {
            return parser.next();
        } catch (MarkedYamlEngineException e) {
            // The library's own message is not used, because it quotes the line, which may hold a password.
            String where = e.getContextMark()
                    .map(it -> " (" + Objects.toString(e.getContext(), "") + " from line " + (it.getLine() + 1) + ")")
                    .orElse("");
            throw invalid(e.getProblemMark().map(it -> it.getLine() + 1).orElse(1), e.getProblem() + where);
        } catch (ReaderException e) {
            int character = e.getCodePoint();
            throw failed(firstLineWith(character),
                    "YAML does not allow the character U+%04X; is the file saved as UTF-8?".formatted(character));
        } catch (YamlEngineException | NumberFormatException e) {
            throw failed(1, "the file is not valid YAML: " + e.getMessage());
        }
    }

    private FileProblem failed(int line, String message) {
        hasFailed = true;
        return new FileProblem(line, message, null);
    }

    private int firstLineWith(int character) {
        return (int) text.codePoints().takeWhile(each -> each != character).filter(each -> each == '\n').count() + 1;
    }
}
