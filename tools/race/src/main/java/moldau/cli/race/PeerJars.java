package moldau.cli.race;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;

/// The jars of Apache Kafka, and of RabbitMQ's client if they have it.
record PeerJars(List<Path> jars) {
    static final String KAFKA_VERSION = "4.4.0";

    private static final String BROKER = "kafka_2.";
    private static final String STREAMS = "kafka-streams-";
    private static final List<String> FETCHED = List.of("org.apache.kafka:kafka_2.13:" + KAFKA_VERSION,
            "org.apache.kafka:kafka-streams:" + KAFKA_VERSION, "org.slf4j:slf4j-simple:1.7.36",
            "com.rabbitmq:amqp-client:5.21.0");

    /// @param folder an installation of Apache Kafka, or its `libs`
    static PeerJars in(Path folder) throws IOException {
        Path libs = Files.isDirectory(folder.resolve("libs")) ? folder.resolve("libs") : folder;
        if (!Files.isDirectory(libs)) throw notKafka(folder, "is not a directory");
        try (Stream<Path> all = Files.list(libs)) {
            var found = new PeerJars(all.filter(each -> each.toString().endsWith(".jar"))
                    .map(Path::toAbsolutePath).sorted().toList());
            for (String each : List.of(BROKER, STREAMS)) {
                if (found.jar(each).isEmpty()) throw notKafka(folder, "has no " + each + "*.jar");
            }
            return found;
        }
    }

    private static Failure notKafka(Path folder, String why) {
        return Failure.of(Exit.NOT_FOUND, RaceCommand.CODE, folder + " " + why + ", so it is not Apache Kafka")
                .hint("to have Maven fetch it", "omit --kafka");
    }

    /// Downloads the jars with Maven, unless they are already cached.
    static PeerJars fetched(Path cache, RaceFolder folder) throws IOException, InterruptedException {
        Path libs = cache.resolve("kafka-" + KAFKA_VERSION).toAbsolutePath();
        Path whole = libs.resolve("complete");
        if (Files.exists(whole)) return in(libs);
        String dependencies = FETCHED.stream().map(each -> """
                <dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>
                """.formatted((Object[]) each.split(":"))).collect(Collectors.joining());
        Path pom = Files.writeString(folder.folder("peers").resolve("pom.xml"), """
                <project><modelVersion>4.0.0</modelVersion>
                <groupId>dev.moldau</groupId><artifactId>peers</artifactId><version>1</version>
                <dependencies>%s</dependencies></project>
                """.formatted(dependencies));
        try {
            folder.run("maven", List.of("mvn", "-B", "-q", "-f", pom.toString(), "dependency:copy-dependencies",
                    "-DoutputDirectory=" + libs));
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, RaceCommand.CODE, "Maven could not fetch Apache Kafka: " + e.getMessage())
                    .hint("to use an installation", "moldau race --kafka /opt/kafka");
        }
        Files.writeString(whole, "");
        return in(libs);
    }

    Optional<Path> jar(String prefix) {
        return jars.stream().filter(each -> each.getFileName().toString().startsWith(prefix)).findFirst();
    }

    String version() {
        String name = jar(BROKER).orElseThrow().getFileName().toString();
        return name.substring(name.indexOf('-') + 1, name.length() - ".jar".length());
    }

    String classPath() {
        return jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
