package moldau.records.jsonschema;

import com.networknt.schema.ExecutionContext;
import com.networknt.schema.dialect.DefaultDialectRegistry;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.DialectRegistry;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.format.DateTimeFormat;
import com.networknt.schema.format.Format;
import com.networknt.schema.format.TimeFormat;
import com.networknt.schema.keyword.AnnotationKeyword;
import java.util.stream.Stream;

/// The drafts of JSON Schema as the validator is to apply them. They take what Confluent's serializer for Python
/// writes: times without an offset, and schemas with keywords of later drafts, of which the library would log each.
final class JsonDialects {
    static final DialectRegistry ALL = new DefaultDialectRegistry(Stream.of(Dialects.getDraft4(), Dialects.getDraft6(),
                    Dialects.getDraft7(), Dialects.getDraft201909(), Dialects.getDraft202012())
            .map(draft -> Dialect.builder(draft).unknownKeywordFactory((name, _) -> new AnnotationKeyword(name))
                    .format(new OptionalOffset(new DateTimeFormat())).format(new OptionalOffset(new TimeFormat()))
                    .keyword(new RefKeyword()).build())
            .toList());

    private JsonDialects() {}

    private record OptionalOffset(Format strict) implements Format {
        @Override
        public String getName() {
            return strict.getName();
        }

        @Override
        public String getMessageKey() {
            return strict.getMessageKey();
        }

        @Override
        public boolean matches(ExecutionContext context, String text) {
            return strict.matches(context, text) || strict.matches(context, text + "Z");
        }
    }
}
