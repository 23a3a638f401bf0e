package moldau.apply;

import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.StreamDataWriter;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;

/// Writes maps, lists, numbers, booleans and texts as YAML that means the same in YAML 1.1 and 1.2.
final class YamlWriter {
    /// Every other text is quoted, so that no tool takes it for a number, a date or a boolean.
    private static final Pattern PLAIN =
            Pattern.compile("(?i)(?!(y|n|yes|no|on|off|true|false|null)$)[a-z][\\w.:@,*/-]*");

    private static final class Text extends StringWriter implements StreamDataWriter {}

    private YamlWriter() {}

    static String write(Map<String, ?> document) {
        String text = write(document, true);
        // The reader takes invisible characters only as escapes. The library escapes all beyond ASCII, or hardly any.
        return InvisibleCharacters.first(text) < 0 ? text : write(document, false);
    }

    private static String write(Map<String, ?> document, boolean isUnicode) {
        var text = new Text();
        new Dump(DumpSettings.builder().setSchema(new FailsafeSchema()).setSplitLines(false).setIndicatorIndent(2)
                .setIndentWithIndicator(true).setMaxSimpleKeyLength(1_000).setUseUnicodeEncoding(isUnicode).build())
                .dumpNode(node(document), text);
        return text.toString();
    }

    private static Node node(Object value) {
        return switch (value) {
            case Map<?, ?> map -> new MappingNode(Tag.MAP, map.entrySet().stream()
                    .map(each -> new NodeTuple(node(each.getKey()), node(each.getValue()))).toList(), FlowStyle.BLOCK);
            case List<?> list -> new SequenceNode(Tag.SEQ, list.stream().map(YamlWriter::node).toList(),
                    list.stream().allMatch(String.class::isInstance) ? FlowStyle.FLOW : FlowStyle.BLOCK);
            case String text -> new ScalarNode(Tag.STR, text, style(text));
            case BigDecimal number -> new ScalarNode(Tag.STR, number.toPlainString(), ScalarStyle.PLAIN);
            default -> new ScalarNode(Tag.STR, value.toString(), ScalarStyle.PLAIN);
        };
    }

    private static ScalarStyle style(String text) {
        if (PLAIN.matcher(text).matches()) return ScalarStyle.PLAIN;
        if (text.chars().anyMatch(each -> each != '\n' && Character.isISOControl(each))) {
            return ScalarStyle.DOUBLE_QUOTED;
        }
        return text.contains("\n") ? ScalarStyle.LITERAL : ScalarStyle.SINGLE_QUOTED;
    }
}
