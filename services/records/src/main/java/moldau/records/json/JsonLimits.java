package moldau.records.json;

import moldau.base.failure.InputLimit;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;

/// Makes Jackson keep the [InputLimit]s for JSON. Past one, a parser throws a `StreamConstraintsException` whose
/// original message is the limit's refusal.
public final class JsonLimits extends StreamReadConstraints {
    private static final long serialVersionUID = 1;
    private static final long UNLIMITED = -1;

    private final InputLimit depth;

    private JsonLimits(InputLimit depth, int stringCharsMax) {
        super(depth.max(), UNLIMITED, UNLIMITED, InputLimit.JSON_NUMBER.max(), stringCharsMax,
                InputLimit.JSON_NAME.max());
        this.depth = depth;
    }

    /// For JSON that is in memory already, so that the length of a string needs no limit.
    public static JsonFactoryBuilder factory() {
        return factory(new JsonLimits(InputLimit.JSON_DEPTH, Integer.MAX_VALUE));
    }

    /// For JSON that streams in. A string is refused as soon as it alone is longer than [InputLimit#JSON_VALUE].
    public static JsonFactoryBuilder streamingFactory() {
        return factory(new JsonLimits(InputLimit.JSON_DEPTH, InputLimit.JSON_VALUE.max()));
    }

    /// For the text of a schema.
    static JsonFactoryBuilder schemaFactory() {
        return factory(new JsonLimits(InputLimit.SCHEMA_DEPTH, Integer.MAX_VALUE));
    }

    /// What is written has been within the limits when it was read, but may now stand inside an envelope.
    private static JsonFactoryBuilder factory(JsonLimits limits) {
        return JsonFactory.builder().streamReadConstraints(limits)
                .streamWriteConstraints(StreamWriteConstraints.builder().maxNestingDepth(Integer.MAX_VALUE).build());
    }

    @Override
    public void validateNestingDepth(int levels) {
        if (levels > _maxNestingDepth) throw new StreamConstraintsException(depth.refusal("the text"));
    }

    @Override
    public void validateIntegerLength(int digits) {
        if (digits > _maxNumLen) throw new StreamConstraintsException(InputLimit.JSON_NUMBER.refusal("a number"));
    }

    @Override
    public void validateFPLength(int digits) {
        validateIntegerLength(digits);
    }

    @Override
    public void validateStringLength(int chars) {
        validateStringLengthLong(chars);
    }

    @Override
    public void validateStringLengthLong(long chars) {
        if (chars > _maxStringLen) throw new StreamConstraintsException(InputLimit.JSON_VALUE.refusal("a string"));
    }

    @Override
    public void validateNameLength(int chars) {
        if (chars > _maxNameLen) throw new StreamConstraintsException(InputLimit.JSON_NAME.refusal("a name"));
    }
}
