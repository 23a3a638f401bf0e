package moldau.trials.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RemoteRegistry;
import moldau.registry.store.SchemaStore;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.trials.kit.NodeProcess.Make;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Schemas are registered at three nodes at once while the leader of their topic is killed: `-Dregistry.kills=5` for
/// more.
@Tag("long")
@Tag("slow")
@Tag("services")
class RegistryOverKillsTest {
    private static final int KILLS = Integer.getInteger("registry.kills", 1);
    private static final int BETWEEN = 20;

    /// By id, the names of the schemas that were told to have it.
    private final Map<Integer, String> given = new ConcurrentHashMap<>();
    private final AtomicBoolean isOver = new AtomicBoolean();
    private final List<Future<?>> writers = new ArrayList<>();

    private static String text(String name) {
        return "{\"type\":\"fixed\",\"name\":\"" + name + "\",\"size\":1}";
    }

    @Test
    void noIdIsGivenTwiceAndNoneIsLost(@TempDir Path dir) throws Exception {
        var registries = new ArrayList<RegistryClient>();
        try (var cluster = new ThreeBrokers(dir, Map.of("broker.heartbeat.interval.ms", "250"),
                Make.MOLDAU, Make.MOLDAU, Make.MOLDAU, Make.MOLDAU);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            cluster.controller().with("broker.session.timeout.ms", "3000");
            for (int id = 1; id <= 3; id++) {
                String address = "http://127.0.0.1:" + FreePort.next();
                cluster.broker(id).with("moldau.http.listeners", address);
                registries.add(new RegistryClient(new RemoteRegistry(address)));
            }
            cluster.start();
            for (RegistryClient each : registries) {
                String prefix = "N" + writers.size() + "_";
                writers.add(threads.submit(() -> write(each, prefix)));
            }
            try {
                for (int kill = 0; kill < KILLS; kill++) {
                    awaitMore();
                    cluster.await(SchemaStore.TOPIC, each -> each.isr().size() == 3);
                    NodeProcess leader = cluster.broker(cluster.leader(SchemaStore.TOPIC, 0));
                    leader.kill();
                    awaitMore();
                    leader.start();
                }
                awaitMore();
            } finally {
                isOver.set(true);
            }
            for (Future<?> each : writers) each.get();
            for (RegistryClient each : registries) {
                given.forEach((id, name) -> assertEquals(text(name), textOf(each, id)));
            }
            System.out.println(given.size() + " schemas over " + KILLS + " kills");
        }
    }

    /// A node that has just started opens its registry a moment after it has said so.
    private static String textOf(RegistryClient registry, int id) {
        for (long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1); ; Await.pause()) {
            try {
                return registry.byId(id, "").text();
            } catch (RegistryError e) {
                if (e.status() < 500 || System.nanoTime() > deadline) throw e;
            }
        }
    }

    private void awaitMore() throws Exception {
        for (int goal = given.size() + BETWEEN; given.size() < goal; Await.pause()) {
            for (Future<?> each : writers) if (each.isDone()) each.get();
        }
    }

    /// What is not answered is given up, and may be there or not.
    private void write(RegistryClient registry, String prefix) {
        for (int i = 0; !isOver.get(); i++, Await.pause()) {
            String name = prefix + i;
            try {
                var definition = new SchemaDefinition("AVRO", text(name), List.of(), null, null);
                assertNull(given.put(registry.register(name, definition, false, Map.of()).id(), name), name);
            } catch (RegistryError e) {
                if (e.status() < 500) throw e;
            }
        }
    }
}
