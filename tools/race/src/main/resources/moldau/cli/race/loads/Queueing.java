import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/// Jobs are written while a worker of a share group takes and acknowledges them.
final class Queueing implements Load {
    private final Producing producing;
    private final KafkaShareConsumer<String, String> worker;

    Queueing(LoadSetup setup) throws Exception {
        producing = new Producing(setup);
        String group = setup.name("workers");
        try (Admin admin = Admin.create(setup.settings())) {
            var fromTheStart = new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"),
                    AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group),
                    List.of(fromTheStart))).all().get();
        }
        worker = new KafkaShareConsumer<>(setup.settings("group.id", group),
                new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of(producing.topic()));
        take(setup.number("partitions"));
    }

    @Override
    public void round(int count, Marks marks) throws Exception {
        var writing = new FutureTask<Void>(() -> {
            producing.send(count);
            return null;
        });
        marks.from();
        Thread.ofPlatform().start(writing);
        take(count);
        writing.get();
        marks.to(Double.NaN);
    }

    private void take(int count) {
        for (int taken = 0; taken < count;) taken += worker.poll(LoadSetup.POLL).count();
        worker.commitSync();
    }

    @Override
    public void close() throws Exception {
        worker.close();
        producing.close();
    }
}
