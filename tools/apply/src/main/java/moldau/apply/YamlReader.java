package moldau.apply;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import moldau.base.Printable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;

/// Turns YAML into [YamlValue]s. The library only parses: it creates no objects, and guesses no types.
final class YamlReader {
    private static final String MERGE = "<<";
    /// The values of these keys are documents in other languages, and no names.
    private static final Set<String> DOCUMENTS =
            Set.of(DeclaredSchema.SCHEMA, DeclaredSchema.METADATA, DeclaredSchema.RULES);
    /// Between Persian or Indic letters, and between emoji, a joiner shows in the shape of its neighbours.
    private static final Pattern SHAPING_JOINER = Pattern.compile("(?<=\\P{ASCII})[\\u200C\\u200D](?=\\P{ASCII})");
    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");
    private static final Set<Tag> TAGS =
            Set.of(Tag.STR, Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.NULL, Tag.SEQ, Tag.MAP);

    /// Aliases share their anchor's content, so a small file cannot expand into a huge tree.
    private final Map<Node, Object> contents = new IdentityHashMap<>();
    private final String source;

    private YamlReader(String source) {
        this.source = source;
    }

    /// @throws FileProblem if the text is not one YAML document
    static YamlValue read(String text) {
        LoadSettings settings = LoadSettings.builder().setSchema(new FailsafeSchema())
                .setCodePointLimit(Integer.MAX_VALUE).setMaxAliasesForCollections(Integer.MAX_VALUE).build();
        try {
            var documents = new ArrayList<YamlValue>();
            for (Node each : new Compose(settings).composeAllFromString(text)) {
                documents.add(new YamlReader(text).value("the file", line(each), each));
            }
            documents.removeIf(YamlValue::isBlank);
            if (documents.isEmpty()) throw new FileProblem(1, "the file is empty", null);
            if (documents.size() > 1) throw documents.get(1).problem("a second document begins: remove the '---'");
            return documents.getFirst();
        } catch (MarkedYamlEngineException e) {
            throw syntaxProblem(text, e);
        } catch (ReaderException e) {
            int line = firstLineWith(text, e.getCodePoint());
            throw new FileProblem(line, "YAML does not allow the character U+%04X; is the file saved as UTF-8?"
                    .formatted(e.getCodePoint()), null);
        } catch (YamlEngineException | NumberFormatException e) {
            throw new FileProblem(1, "the file is not valid YAML: " + e.getMessage(), null);
        } catch (StackOverflowError _) {
            throw new FileProblem(1, "the file is nested too deeply", null);
        }
    }

    /// The library's own message is not used, because it quotes the line, where somebody may have put a password.
    private static FileProblem syntaxProblem(String text, MarkedYamlEngineException e) {
        String context = Objects.toString(e.getContext(), "");
        String where = e.getContextMark().map(it -> " (" + context + " from line " + (it.getLine() + 1) + ")")
                .orElse("");
        String hint = (context + e.getProblem()).contains("alias") ? "; a text that begins with * needs quotes" : "";
        if (text.startsWith("```")) hint += "; remove the lines with ```, which are Markdown's";
        int invisible = firstInvisible(text);
        if (invisible >= 0) hint += "; line " + firstLineWith(text, invisible) + " has " + named(invisible);
        return new FileProblem(e.getProblemMark().map(it -> it.getLine() + 1).orElse(1),
                "invalid YAML: " + e.getProblem() + where + hint, null);
    }

    private static int firstLineWith(String text, int character) {
        return (int) text.codePoints().takeWhile(each -> each != character).filter(each -> each == '\n').count() + 1;
    }

    /// Returns the first character that a reader would overlook or take for a space, or -1 if there is none.
    static int firstInvisible(String text) {
        return SHAPING_JOINER.matcher(text).replaceAll("").codePoints()
                .filter(each -> each != ' ' && each != '\n' && !Printable.isVisible(each)).findFirst().orElse(-1);
    }

    private static String named(int character) {
        String name = Objects.toString(Character.getName(character), "unassigned").toLowerCase(Locale.ROOT);
        return "the invisible character U+%04X (%s)".formatted(character, name);
    }

    /// Text that was copied from a web page or a chat brings invisible characters. A quota or an ACL for a name with
    /// one would apply to nobody, so only an escape can put one there.
    private String visible(ScalarNode node) {
        int invisible = firstInvisible(node.getValue());
        if (invisible >= 0 && node.getScalarStyle() == ScalarStyle.DOUBLE_QUOTED) {
            invisible = firstInvisible(source.substring(position(node.getStartMark().orElseThrow()),
                    position(node.getEndMark().orElseThrow())));
        }
        if (invisible < 0) return node.getValue();
        throw new FileProblem(line(node), "a name or value has " + named(invisible)
                + ": type it anew, or if it is meant, write it as an escape in double quotes", null);
    }

    private int position(Mark mark) {
        return source.offsetByCodePoints(0, mark.getIndex());
    }

    static boolean fitsRequest(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length <= Short.MAX_VALUE;
    }

    private YamlValue value(String name, int line, Node node) {
        if (node.isRecursive()) throw new FileProblem(line, name + " contains an alias of itself", null);
        if (!TAGS.contains(node.getTag())) {
            throw new FileProblem(line, "tags are not supported; a text that begins with ! needs quotes", null);
        }
        if (!contents.containsKey(node)) contents.put(node, content(name, node));
        return new YamlValue(name, line, contents.get(node));
    }

    private Object content(String name, Node node) {
        return switch (node) {
            case ScalarNode it when it.isPlain() && NULLS.contains(it.getValue()) -> null;
            case ScalarNode it -> DOCUMENTS.contains(name) ? it.getValue() : visible(it);
            case SequenceNode it ->
                    new YamlValue.Items(it.getValue().stream().map(each -> value(name, line(each), each)).toList());
            case MappingNode it -> entries(it);
            default -> throw new AssertionError(node.getNodeType());
        };
    }

    private YamlValue.Entries entries(MappingNode node) {
        var entries = new LinkedHashMap<String, YamlValue>();
        var merged = new ArrayList<YamlValue>();
        for (NodeTuple each : node.getValue()) {
            int line = line(each.getKeyNode());
            if (!(each.getKeyNode() instanceof ScalarNode key) || key.getValue().isEmpty()
                    || !fitsRequest(key.getValue())) {
                throw new FileProblem(line, "a key must be a text of 1 to " + Short.MAX_VALUE + " bytes", null);
            }
            YamlValue value = value(visible(key), line, each.getValueNode());
            if (key.isPlain() && key.getValue().equals(MERGE)) {
                merged.addAll(value.oneOrMore());
            } else if (entries.putIfAbsent(key.getValue(), value) instanceof YamlValue first) {
                throw value.problem("the key '" + key.getValue() + "' is already in line " + first.line());
            }
        }
        for (YamlValue each : merged) each.entries().forEach(entries::putIfAbsent);
        return new YamlValue.Entries(entries);
    }

    private static int line(Node node) {
        return node.getStartMark().orElseThrow().getLine() + 1;
    }
}
