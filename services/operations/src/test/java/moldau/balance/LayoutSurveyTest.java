package moldau.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import moldau.wire.message.DescribeConfigsResponse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LayoutSurveyTest {
    /// The sources are the topic, a node's file and the default.
    @ParameterizedTest
    @CsvSource({"fsync,1,true", "fsync,4,true", "fsync,5,false", "replicated,1,false"})
    void onlyAnFsyncThatSomebodyHasSetKeepsATopicFromApacheKafka(String value, byte source, boolean expected) {
        var described = DescribeConfigsResponse.Resource.DEFAULT.withConfigs(List.of(DescribeConfigsResponse.Config
                .DEFAULT.withName("moldau.durability").withValue(value).withConfigSource(source)));

        assertEquals(expected, LayoutSurvey.asksFor(Map.of("moldau.durability", "replicated"), described));
    }
}
