package moldau.broker.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import moldau.wire.message.DescribeConfigsResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceSettingsTest {
    private static final String BEFORE = "message.timestamp.before.max.ms";
    private static final String AFTER = "message.timestamp.after.max.ms";
    private static final String DIFFERENCE = "message.timestamp.difference.max.ms";
    private static final String ANY = Long.toString(Long.MAX_VALUE);

    private static Map<String, String> carried(Map<String, String> inherited) {
        return new SourceSettings("orders", inherited.entrySet().stream().map(each ->
                DescribeConfigsResponse.Config.DEFAULT.withName(each.getKey()).withValue(each.getValue())).toList(),
                new SourceSettings.Here(false, true)).all();
    }

    @ParameterizedTest
    @CsvSource({"604800000,5,true,", "604800000,5,false,604800000", "604800000,1,true,604800000", "1000,5,true,1000"})
    void onlyARetentionThatNeitherClusterHasSetStaysUnset(String ms, byte source, boolean isDefault, String expected) {
        var retention = DescribeConfigsResponse.Config.DEFAULT.withName("retention.ms").withValue(ms)
                .withConfigSource(source);

        var theirs = new SourceSettings("orders", List.of(retention), new SourceSettings.Here(false, isDefault));

        assertEquals(expected, theirs.all().get("retention.ms"));
    }

    @Test
    void theCopyTakesTheTimestampsThatTheSourceTook() {
        assertEquals(Map.of(AFTER, ANY), carried(Map.of(DIFFERENCE, ANY)));
        assertEquals(Map.of(BEFORE, "5", AFTER, "5"), carried(Map.of(DIFFERENCE, "5")));
        assertEquals(Map.of(BEFORE, "5", AFTER, "7"), carried(Map.of(DIFFERENCE, "5", BEFORE, ANY, AFTER, "7")));
        assertEquals(Map.of(), carried(Map.of(BEFORE, ANY, AFTER, "3600000")));
    }

    @Test
    void anInheritedValueIsCarriedUnlessItIsOurDefault() {
        assertEquals(Map.of("compression.type", "lz4", "retention.ms", "-1"),
                carried(Map.of("compression.type", "lz4", "min.cleanable.dirty.ratio", "0.5", "retention.ms", "-5")));
    }
}
