package moldau.trials.node;

import static moldau.trials.node.ConsoleOfTwo.DAY_MS;
import static moldau.trials.node.ConsoleOfTwo.await;
import static org.apache.kafka.common.config.ConfigResource.Type.BROKER;
import static org.apache.kafka.common.config.ConfigResource.Type.GROUP;
import static org.apache.kafka.common.config.ConfigResource.Type.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The console's forms in a real browser, without a pointer. `-Dpictures=FOLDER` keeps a picture of each.
@Tag("long")
@Tag("browser")
class ChangesByKeyboardTest {
    @Test
    void whatIsTypedIsDone(@TempDir Path home) throws Exception {
        try (var two = new ConsoleOfTwo(home)) {
            two.topic("orders", 10);
            two.topic("payments", 0);
            two.throttle("orders");
            two.apache.alterConsumerGroupOffsets("billing",
                    Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(2))).all().get();
            try (var producer = two.begin("<i>checkout</i>", "payments")) {
                Browser.walk(home, "changes.mjs", two.address(), System.getProperty("pictures", ""));

                assertThrows(KafkaException.class, producer::commitTransaction);
            }
            assertEquals("" + 3 * DAY_MS, two.setting(TOPIC, "orders", "retention.ms"));
            await("2097152", () -> two.setting(BROKER, "2", "message.max.bytes"));
            assertEquals("50000", two.setting(GROUP, "billing", "consumer.session.timeout.ms"));
            await(List.of(1, 2, 2), () -> two.replicas("orders").stream().map(List::size).toList());
            await(List.of("<b>ann</b>"), () -> two.apache.describeUserScramCredentials().users().get());
            await(List.of("Group:billing READ LITERAL invoices", "User:<b>ann</b> WRITE PREFIXED sales"),
                    () -> two.apache.describeAcls(AclBindingFilter.ANY).values().get().stream()
                            .map(each -> each.entry().principal() + " " + each.entry().operation() + " "
                                    + each.pattern().patternType() + " " + each.pattern().name()).sorted().toList());
        }
    }
}
