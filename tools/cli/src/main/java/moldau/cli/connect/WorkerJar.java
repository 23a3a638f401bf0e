package moldau.cli.connect;

import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import moldau.registry.connect.ConverterProperties;
import moldau.registry.connect.RestAdmission;

/// Gives a worker the converter for the registry's formats, the predicate for truncations, the login of its REST API,
/// and the classes that keep nulls. They go on the class path, so they are there whatever `plugin.path` says, and the
/// worker does not search all of Moldau's jars at each start.
final class WorkerJar {
    /// These classes cannot be loaded in this process, which has no Connect.
    private static final String CONVERTER = "moldau.registry.connect.RegistryConverter";
    private static final String PREDICATE = "moldau.registry.connect.IsTruncation";

    private WorkerJar() {}

    /// Writes a jar that belongs before Apache's on the class path.
    static void write(ApacheJars apache, Path target) throws IOException {
        try (var out = new ZipOutputStream(Files.newOutputStream(target))) {
            for (String each : List.of(CONVERTER, CONVERTER + "$OwnJars", PREDICATE, RestProtection.EXTENSION,
                    NullRedirection.TARGET, RestAdmission.class.getName(), RestAdmission.Verdict.class.getName())) {
                String file = each.replace('.', '/') + ".class";
                out.putNextEntry(new ZipEntry(file));
                try (InputStream in = WorkerJar.class.getResourceAsStream("/" + file)) {
                    in.transferTo(out);
                }
            }
            for (String each : NullRedirection.CALLERS) {
                Path jar = apache.find(each).filter(Files::isRegularFile).orElse(null);
                if (jar == null) continue;
                out.putNextEntry(new ZipEntry(each));
                try (var in = new ZipFile(jar.toFile())) {
                    out.write(NullRedirection.of(in.getInputStream(in.getEntry(each)).readAllBytes()));
                }
            }
            announce(out, "storage.Converter", CONVERTER);
            announce(out, "transforms.predicates.Predicate", PREDICATE);
            announce(out, "rest.ConnectRestExtension", RestProtection.EXTENSION);
        }
    }

    private static void announce(ZipOutputStream out, String service, String plugin) throws IOException {
        out.putNextEntry(new ZipEntry("META-INF/services/org.apache.kafka.connect." + service));
        out.write((plugin + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /// The JVM options by which the converter finds Moldau's jars and the worker's cluster.
    static List<String> options(Path workerFile) {
        try {
            Path jar = Path.of(WorkerJar.class.getProtectionDomain().getCodeSource().getLocation().toURI());
            return List.of("-D" + ConverterProperties.JARS + "=" + jar.getParent(),
                    "-D" + ConverterProperties.WORKER_FILE + "=" + workerFile);
        } catch (URISyntaxException impossible) {
            throw new AssertionError(impossible);
        }
    }
}
