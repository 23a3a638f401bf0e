package moldau.apply;

import static moldau.apply.YamlEvents.line;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import moldau.base.failure.InputLimit;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.Tag;

/// Turns YAML into [YamlValue]s. The library only parses: it guesses no types, and builds no tree, because its own
/// takes forty times the size of the file.
final class YamlReader {
    private static final String MERGE = "<<";
    /// The values of these keys are documents in other languages, and no names.
    private static final Set<String> DOCUMENTS =
            Set.of(DeclaredSchema.SCHEMA, DeclaredSchema.METADATA, DeclaredSchema.RULES);
    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");
    private static final Set<String> TAGS = Set.of("!", Tag.STR.getValue(), Tag.INT.getValue(), Tag.FLOAT.getValue(),
            Tag.BOOL.getValue(), Tag.NULL.getValue(), Tag.SEQ.getValue(), Tag.MAP.getValue());
    private static final int RECENT_TEXTS = 1 << 10;

    /// What an event begins. An alias shares the node of its anchor.
    private sealed interface Node {
        int line();
    }

    /// @param invisible the first invisible character that is not written as an escape
    private record Scalar(int line, String text, boolean isPlain, int invisible) implements Node {}

    /// @param valueCount with all that it contains, also through aliases
    private record Collection(int line, Object content, int valueCount) implements Node {}

    /// A collection whose end has not come yet.
    private record Unfinished(int line, String name) implements Node {}

    private final String source;
    private final YamlEvents events;
    private final Map<Anchor, Node> anchors = new HashMap<>();
    /// The same keys and words come in every entry of a large file, and are kept only once.
    private final String[] recentTexts = new String[RECENT_TEXTS];
    private int valueCount;
    /// A place in the source, in code points as the library counts, and in characters. It only moves forward.
    private int markIndex;
    private int markPosition;

    private YamlReader(String source) {
        this.source = source;
        this.events = new YamlEvents(source);
    }

    /// @throws FileProblem if the text is not one YAML document
    static YamlValue read(String text) {
        List<YamlValue> documents = new YamlReader(text).documents();
        if (documents.isEmpty()) throw new FileProblem(1, "the file is empty", null);
        if (documents.size() > 1) throw documents.get(1).problem("a second document begins: remove the '---'");
        return documents.getFirst();
    }

    static boolean fitsRequest(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length <= Short.MAX_VALUE;
    }

    private List<YamlValue> documents() {
        var documents = new ArrayList<YamlValue>();
        try {
            for (Event event; (event = events.next()).getEventId() != Event.ID.StreamEnd; ) {
                if (!(event instanceof NodeEvent)) continue;
                YamlValue document = value("the file", line(event), event);
                if (!document.isBlank()) documents.add(document);
            }
        } catch (FileProblem e) {
            // Wrong syntax is told first, because it may be what has given the text this meaning.
            events.checkRest();
            throw e;
        }
        return documents;
    }

    private YamlValue value(String name, int line, Event event) {
        if (!tag(event).map(TAGS::contains).orElse(true)) {
            throw new FileProblem(line, "tags are not supported; a text that begins with ! needs quotes", null);
        }
        Node node = node(name, line, event);
        valueCount += event instanceof AliasEvent && node instanceof Collection all ? all.valueCount : 1;
        if (valueCount > InputLimit.YAML_VALUES.max()) throw events.past(InputLimit.YAML_VALUES, line(event));
        Object content = switch (node) {
            case Scalar it when it.isPlain && NULLS.contains(it.text) -> null;
            case Scalar it -> DOCUMENTS.contains(name) ? it.text : visible(it);
            case Collection it -> it.content;
            case Unfinished it -> throw new FileProblem(it.line, it.name + " contains an alias of itself", null);
        };
        return new YamlValue(name, line, content);
    }

    private static Optional<String> tag(Event event) {
        return switch (event) {
            case ScalarEvent it -> it.getTag();
            case CollectionStartEvent it -> it.getTag();
            default -> Optional.empty();
        };
    }

    private Node node(String name, int line, Event event) {
        if (event instanceof AliasEvent alias) {
            if (anchors.get(alias.getAlias()) instanceof Node known) return known;
            throw events.invalid(line(event), "found undefined alias " + alias.getAlias());
        }
        Optional<Anchor> anchor = ((NodeEvent) event).getAnchor();
        if (anchor.isEmpty()) return unanchored(name, event);
        var unfinished = new Unfinished(line, name);
        anchors.put(anchor.get(), unfinished);
        Node node = unanchored(name, event);
        // An anchor of the same name within the node is the later one, and so stays.
        anchors.replace(anchor.get(), unfinished, node);
        return node;
    }

    private Node unanchored(String name, Event event) {
        if (event instanceof ScalarEvent it) {
            return new Scalar(line(it), shared(it.getValue()), it.isPlain(), invisible(it));
        }
        int countBefore = valueCount;
        Object content = event instanceof MappingStartEvent ? entries() : items(name);
        return new Collection(line(event), content, valueCount - countBefore + 1);
    }

    private YamlValue.Items items(String name) {
        var items = new ArrayList<YamlValue>();
        for (Event event; !((event = events.next()) instanceof CollectionEndEvent); ) {
            items.add(value(name, line(event), event));
        }
        return new YamlValue.Items(List.copyOf(items));
    }

    private YamlValue.Entries entries() {
        var entries = new LinkedHashMap<String, YamlValue>();
        var merged = new ArrayList<YamlValue>();
        for (Event event; !((event = events.next()) instanceof CollectionEndEvent); ) {
            int line = line(event);
            if (!(node("a key", line, event) instanceof Scalar key) || key.text.isEmpty() || !fitsRequest(key.text)) {
                throw new FileProblem(line, "a key must be a text of 1 to " + Short.MAX_VALUE + " bytes", null);
            }
            YamlValue value = value(visible(key), line, events.next());
            if (key.isPlain && key.text.equals(MERGE)) {
                merged.addAll(value.oneOrMore());
            } else if (entries.putIfAbsent(key.text, value) instanceof YamlValue first) {
                throw value.problem("the key '" + key.text + "' is already in line " + first.line());
            }
        }
        for (YamlValue each : merged) each.entries().forEach(entries::putIfAbsent);
        return new YamlValue.Entries(List.copyOf(entries.values()));
    }

    private String shared(String text) {
        int slot = Math.floorMod(text.hashCode(), RECENT_TEXTS);
        if (!text.equals(recentTexts[slot])) recentTexts[slot] = text;
        return recentTexts[slot];
    }

    /// Only an escape can put an invisible character into a name.
    private static String visible(Scalar scalar) {
        if (scalar.invisible == InvisibleCharacters.NONE) return scalar.text;
        throw new FileProblem(scalar.line, "a name or value has " + InvisibleCharacters.named(scalar.invisible)
                + ": type it anew, or if it is meant, write it as an escape in double quotes", null);
    }

    private int invisible(ScalarEvent scalar) {
        int invisible = InvisibleCharacters.first(scalar.getValue());
        if (invisible == InvisibleCharacters.NONE || !scalar.isDQuoted()) return invisible;
        int start = position(scalar.getStartMark().orElseThrow());
        return InvisibleCharacters.first(source.substring(start, position(scalar.getEndMark().orElseThrow())));
    }

    private int position(Mark mark) {
        markPosition = source.offsetByCodePoints(markPosition, mark.getIndex() - markIndex);
        markIndex = mark.getIndex();
        return markPosition;
    }
}
