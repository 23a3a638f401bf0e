package moldau.apply;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import moldau.base.Spelling;

/// A value of a YAML file, with its line. Every scalar is text until its reader asks for something else, so a topic
/// named `no` or `010` keeps its name. The methods throw a [FileProblem] if the value has another shape.
final class YamlValue {
    /// A null `content` is a key without a value. Otherwise it is a string, [Items] or [Entries].
    private final Object content;
    private final String name;
    private final int line;

    record Items(List<YamlValue> all) {}

    /// Each value has its key as its name. A large file has many small maps, and a list takes a third of their memory.
    record Entries(List<YamlValue> all) {}

    /// @param name the key that the value stands under
    YamlValue(String name, int line, Object content) {
        this.name = name;
        this.line = line;
        this.content = content;
    }

    String name() {
        return name;
    }

    int line() {
        return line;
    }

    boolean isBlank() {
        return content == null;
    }

    boolean isList() {
        return content instanceof Items;
    }

    boolean isMap() {
        return content instanceof Entries;
    }

    String text() {
        if (content instanceof String text) return text;
        throw problem(isBlank() ? name + " has no value; if you mean a text, put it in quotes"
                : name + " takes a single value, not a " + (isList() ? "list" : "map"));
    }

    /// The text, which must fit into a string of Kafka's protocol.
    String shortText() {
        if (YamlReader.fitsRequest(text())) return text();
        throw problem("the value of " + name + " is too long");
    }

    /// Returns the text of a number. Rejects leading zeros, because YAML versions disagree on whether `010` is octal.
    String numeral() {
        if (!text().strip().matches("[-+]?0\\d+")) return text();
        throw problem(name + " is " + text() + ", which may be octal or decimal: write it without leading zeros");
    }

    int integer(int min, int max) {
        long number = numeral().matches("\\d{1,10}") ? Long.parseLong(text()) : Long.MIN_VALUE;
        if (number >= min && number <= max) return (int) number;
        throw problem(name + " takes a whole number from " + min + " to " + max + ", not '" + text() + "'");
    }

    boolean flag() {
        return oneOf(List.of(true, false));
    }

    /// The choice that the text names, in any letter case.
    <T> T oneOf(List<T> choices) {
        return choices.stream().filter(each -> each.toString().equalsIgnoreCase(text())).findFirst()
                .orElseThrow(() -> problem(name + " takes one of " + choices + ", not '" + text() + "'"));
    }

    List<YamlValue> items() {
        if (content instanceof Items items) return items.all;
        throw problem(name + " takes a list, whose items begin with '- '");
    }

    /// The items of a list, or else this value alone.
    List<YamlValue> oneOrMore() {
        return isList() ? items() : List.of(this);
    }

    /// Returns a copy of the entries of this map in file order. A key without a value counts as an empty map.
    Map<String, YamlValue> entries() {
        var entries = new LinkedHashMap<String, YamlValue>();
        for (YamlValue each : values()) entries.put(each.name, each);
        return entries;
    }

    private List<YamlValue> values() {
        if (isBlank()) return List.of();
        if (content instanceof Entries entries) return entries.all;
        throw problem(name + " takes entries of the form 'key: value', not a " + (isList() ? "list" : "single value"));
    }

    /// Refuses all other keys, because a misspelled one would be ignored.
    YamlValue withKeys(List<String> known) {
        for (YamlValue each : values()) {
            if (known.contains(each.name)) continue;
            String nearest = Spelling.to(each.name.toLowerCase(Locale.ROOT), known);
            throw each.problem("unknown key '" + each.name + "' in " + name + "; "
                    + (nearest.isEmpty() ? "the keys are " + String.join(", ", known)
                            : "did you mean " + nearest + "?"));
        }
        return this;
    }

    Optional<YamlValue> find(String key) {
        for (YamlValue each : values()) if (each.name.equals(key)) return Optional.of(each);
        return Optional.empty();
    }

    YamlValue get(String key) {
        return exactlyOne(List.of(key));
    }

    /// Returns the value of whichever of these keys is present, and fails unless exactly one is.
    YamlValue exactlyOne(List<String> keys) {
        List<YamlValue> found = values().stream().filter(each -> keys.contains(each.name)).toList();
        if (found.isEmpty()) throw problem("this entry needs the key " + String.join(" or ", keys));
        if (found.size() == 1) return found.getFirst();
        throw found.get(1).problem("an entry cannot have both " + found.get(0).name + " and " + found.get(1).name);
    }

    FileProblem problem(String message) {
        return new FileProblem(line, message, null);
    }
}
