package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import moldau.client.engine.admin.GroupDescription;
import moldau.streams.CloseOptions;
import moldau.streams.CloseOptions.GroupMembershipOperation;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A rebalance that waits for a member which has ended without leaving its group.
@Tag("long")
@Tag("slow")
@Tag("libraries")
class LongRebalanceTest {
    @ParameterizedTest
    @ValueSource(strings = {"at_least_once", "exactly_once_v2"})
    void tasksThatStayKeepCommitting(String guarantee, @TempDir Path home) throws Exception {
        try (Lab lab = Lab.ours(home)) {
            lab.create("in", 1);
            lab.create("out", 1);
            try (KafkaStreams staying = started(lab, "staying", guarantee)) {
                Lab.untilRunning(staying);
                try (KafkaStreams gone = started(lab, "gone", guarantee)) {
                    Lab.untilRunning(gone);
                    gone.close(CloseOptions.groupMembershipOperation(GroupMembershipOperation.REMAIN_IN_GROUP));
                }
                staying.addStreamThread();
                Lab.until("rebalancing", () -> group(lab).state().equals("PreparingRebalance"));

                for (int i = 1; i <= 3; i++) {
                    long next = i;
                    lab.write("in", "k=" + i);
                    Lab.until("committed", () -> lab.committed("app", "in") == next);
                }

                assertEquals(List.of("k=1", "k=2", "k=3"), lab.read("out", 3));
                assertEquals("PreparingRebalance", group(lab).state());
                lab.admin().groups().remove("app", group(lab).members().stream()
                        .filter(each -> each.clientId().startsWith("gone")).map(each -> each.id()).toList());
                Lab.untilRunning(staying);
                lab.write("in", "k=4");
                assertEquals(List.of("k=1", "k=2", "k=3", "k=4"), lab.read("out", 4));
            }
        }
    }

    private static GroupDescription group(Lab lab) {
        return lab.admin().groups().describe("app");
    }

    private static KafkaStreams started(Lab lab, String instance, String guarantee) {
        Properties settings = lab.settings("app", instance);
        settings.put("client.id", instance);
        settings.put("processing.guarantee", guarantee);
        settings.put("session.timeout.ms", "300000");
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in").to("out");
        KafkaStreams streams = new KafkaStreams(builder.build(), settings);
        streams.start();
        return streams;
    }
}
