package moldau.trials.tables;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.trials.kit.JavaCommand;
import moldau.trials.kit.TestNode;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/// Someone with a node, a catalog and a file of settings, who sends records and runs `moldau table`.
final class CatalogUser implements AutoCloseable {
    final GuardedCatalog catalog;

    private final Path home;
    private final TestNode node;
    private final Producer<byte[], byte[]> producer;
    private final List<Program> programs = new ArrayList<>();

    CatalogUser(Path home, String warehouse) throws Exception {
        this.home = home;
        this.catalog = new GuardedCatalog(warehouse);
        this.node = TestNode.alone(home, Map.of("auto.create.topics.enable", "true"));
        this.producer = Traffic.producer(node.bootstrap(), Map.of());
        set();
    }

    /// Replaces the file of `--store-config`.
    void set(String... settings) throws IOException {
        replace("store.properties", settings);
    }

    void replace(String file, String... lines) throws IOException {
        Files.move(Files.write(home.resolve("next"), List.of(lines)), home.resolve(file),
                StandardCopyOption.ATOMIC_MOVE);
    }

    void send(String topic) throws Exception {
        producer.send(new ProducerRecord<>(topic, "text".getBytes(StandardCharsets.UTF_8))).get();
    }

    /// Starts `moldau table WORDS`.
    ///
    /// @param variables each as `NAME=value`
    Program table(String words, String... variables) {
        String all = "table " + words + " -b " + node.bootstrap() + " --to " + catalog.url()
                + " --store-config store.properties";
        var command = new ArrayList<>(List.of("env"));
        command.addAll(List.of(variables));
        command.addAll(JavaCommand.withTables(List.of("-Djava.io.tmpdir=" + home), all.split(" ")));
        programs.add(new Program(home, command));
        return programs.getLast();
    }

    @Override
    public void close() throws Exception {
        try (catalog; node; producer) {
            programs.forEach(Program::close);
        }
    }
}
