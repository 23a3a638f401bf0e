package moldau.records.jsonschema;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.keyword.RefValidator;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Supplier;

/// The validator's `$ref`, whose targets can be loaded one after another. The library loads them by recursion, which
/// a model of many linked entities would take beyond the stack.
final class RefKeyword implements Keyword {
    /// The targets that the running [#loaded] has yet to load.
    private static final ScopedValue<Queue<Runnable>> WAITING = ScopedValue.newInstance();

    /// Returns a schema with all its validators made, so that a fault in it shows at once and threads can share it.
    static Schema loaded(Supplier<Schema> reading) {
        var waiting = new ArrayDeque<Runnable>();
        return ScopedValue.where(WAITING, waiting).call(() -> {
            Schema schema = reading.get();
            schema.initializeValidators();
            while (!waiting.isEmpty()) waiting.poll().run();
            return schema;
        });
    }

    @Override
    public String getValue() {
        return "$ref";
    }

    @Override
    public KeywordValidator newValidator(SchemaLocation location, JsonNode node, Schema parent, SchemaContext context) {
        return new RefValidator(location, node, parent, context) {
            @Override
            public void preloadSchema() {
                if (WAITING.isBound()) WAITING.get().add(super::preloadSchema);
                else super.preloadSchema();
            }
        };
    }
}
