package moldau.cli.kafka.tool;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// Reads the current value in a JSON file by which a tool moves replicas or deletes records. People edit these files by
/// hand, so a value of the wrong type is refused: `[4.5,6]` must not pass for two replicas.
public final class PlanValues {
    private PlanValues() {}

    public static int integer(JsonParser json) {
        expect(json, JsonToken.VALUE_NUMBER_INT, "a whole number");
        return json.getIntValue();
    }

    public static long offset(JsonParser json) {
        expect(json, JsonToken.VALUE_NUMBER_INT, "a whole number");
        return json.getLongValue();
    }

    public static <T> List<T> list(JsonParser json, Function<JsonParser, T> element) {
        expect(json, JsonToken.START_ARRAY, "a list");
        var found = new ArrayList<T>();
        while (json.nextToken() != JsonToken.END_ARRAY) found.add(element.apply(json));
        return found;
    }

    /// Skips an unknown field and its contents. JSON has no comments, so people use such fields to disable entries.
    ///
    /// @throws Failure if `name` looks like a misspelling of one of the `known` fields
    public static void skip(JsonParser json, String name, String... known) {
        Misspelt.check(name, known);
        json.skipChildren();
    }

    private static void expect(JsonParser json, JsonToken token, String what) {
        if (json.currentToken() == token) return;
        throw Failure.of(Exit.FAILED, "", "Line " + json.currentTokenLocation().getLineNr() + " of the file has '"
                + json.getString() + "' where " + what + " is expected.");
    }
}
