package moldau.apply;

import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.StreamDataWriter;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.emitter.Emitter;
import org.snakeyaml.engine.v2.events.DocumentEndEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.ImplicitTuple;
import org.snakeyaml.engine.v2.events.MappingEndEvent;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceEndEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.events.StreamEndEvent;
import org.snakeyaml.engine.v2.events.StreamStartEvent;

/// Writes maps, lists, numbers, booleans and texts as YAML that means the same in YAML 1.1 and 1.2.
final class YamlWriter {
    /// Every other text is quoted, so that no tool takes it for a number, a date or a boolean.
    private static final Pattern PLAIN =
            Pattern.compile("(?i)(?!(y|n|yes|no|on|off|true|false|null)$)[a-z][\\w.:@,*/-]*");
    private static final ImplicitTuple WITHOUT_TAG = new ImplicitTuple(true, true);

    private static final class Text extends StringWriter implements StreamDataWriter {}

    /// The library gets events, because its tree of a large cluster would not fit into the heap.
    private final Emitter emitter;

    private YamlWriter(Emitter emitter) {
        this.emitter = emitter;
    }

    static String write(Map<String, ?> document) {
        String text = write(document, true);
        // The reader takes invisible characters only as escapes. The library escapes all beyond ASCII, or hardly any.
        return InvisibleCharacters.first(text) < 0 ? text : write(document, false);
    }

    private static String write(Map<String, ?> document, boolean isUnicode) {
        var text = new Text();
        var emitter = new Emitter(DumpSettings.builder().setSplitLines(false).setIndicatorIndent(2)
                .setIndentWithIndicator(true).setMaxSimpleKeyLength(1_000).setUseUnicodeEncoding(isUnicode).build(),
                text);
        emitter.emit(new StreamStartEvent());
        emitter.emit(new DocumentStartEvent(false, Optional.empty(), Map.of()));
        new YamlWriter(emitter).value(document);
        emitter.emit(new DocumentEndEvent(false));
        emitter.emit(new StreamEndEvent());
        return text.toString();
    }

    private void value(Object value) {
        switch (value) {
            case Map<?, ?> map -> map(map);
            case List<?> list -> list(list);
            case String text -> scalar(text, style(text));
            case BigDecimal number -> scalar(number.toPlainString(), ScalarStyle.PLAIN);
            default -> scalar(value.toString(), ScalarStyle.PLAIN);
        }
    }

    private void map(Map<?, ?> map) {
        emitter.emit(new MappingStartEvent(Optional.empty(), Optional.empty(), true, FlowStyle.BLOCK));
        map.forEach((key, value) -> {
            value(key);
            value(value);
        });
        emitter.emit(new MappingEndEvent());
    }

    private void list(List<?> list) {
        FlowStyle style = list.stream().allMatch(String.class::isInstance) ? FlowStyle.FLOW : FlowStyle.BLOCK;
        emitter.emit(new SequenceStartEvent(Optional.empty(), Optional.empty(), true, style));
        list.forEach(this::value);
        emitter.emit(new SequenceEndEvent());
    }

    private void scalar(String text, ScalarStyle style) {
        emitter.emit(new ScalarEvent(Optional.empty(), Optional.empty(), WITHOUT_TAG, text, style));
    }

    private static ScalarStyle style(String text) {
        if (PLAIN.matcher(text).matches()) return ScalarStyle.PLAIN;
        if (text.chars().anyMatch(each -> each != '\n' && Character.isISOControl(each))) {
            return ScalarStyle.DOUBLE_QUOTED;
        }
        return text.contains("\n") ? ScalarStyle.LITERAL : ScalarStyle.SINGLE_QUOTED;
    }
}
