package moldau.console.api;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StreamsTopicsTest {
    private static final Set<String> GROUPS = Set.of("word-count", "orders");

    @Test
    void theTopicsOfAKnownApplicationAndGeneratedNamesAreInternal() {
        for (String each : List.of("word-count-counts-changelog", "word-count-by-word-repartition",
                "orders-join-subscription-response-topic", "gone-KSTREAM-AGGREGATE-STATE-STORE-0000000003-changelog",
                "gone-KSTREAM-JOINTHIS-0000000004-store-changelog",
                "gone-KTABLE-FK-JOIN-SUBSCRIPTION-REGISTRATION-0000000006-topic")) {
            assertTrue(StreamsTopics.isInternal(each, GROUPS), each);
        }
    }

    @Test
    void aTopicThatOnlyEndsAlikeIsNot() {
        for (String each : List.of("orders-changelog", "product-price-changelog", "word-count-output", "changelog")) {
            assertFalse(StreamsTopics.isInternal(each, GROUPS), each);
        }
    }
}
