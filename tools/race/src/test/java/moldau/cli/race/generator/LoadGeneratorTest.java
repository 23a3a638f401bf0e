package moldau.cli.race.generator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.server.Server;
import moldau.wire.batch.Codec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class LoadGeneratorTest {
    /// After a restart, the race connects a new generator to the topic that the one before has written.
    @Test
    void aSecondGeneratorReadsOnlyWhatItWroteItself(@TempDir Path folder) throws Exception {
        var traffic = new Traffic(1, 1, 1, 1, 15, Codec.NONE);
        try (Server server = Server.startDevelopment(Map.of("log.dirs", folder.toString(), "moldau.http.listeners", "",
                        "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0"));
                ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", server.bootstrapServers()))) {
            admin.topics().create(new TopicSpec("load", 1, (short) 1, Map.of()), false);
            // The lookup waits until the partition has a leader, which the generator does not.
            long records = admin.offsets().at(admin.topics().partitions("load"), AdminOffsets.LATEST).firstEntry()
                    .getValue();
            for (int i = 0; i < 2; i++) {
                try (var generator = new LoadGenerator(admin, "load", traffic)) {
                    records += generator.run(LoadGenerator.HIGHEST_RATE, 100_000, () -> false).records();
                }
            }
            assertEquals(Map.of(new TopicPartition("load", 0), records),
                    admin.offsets().at(admin.topics().partitions("load"), AdminOffsets.LATEST));
        }
    }
}
