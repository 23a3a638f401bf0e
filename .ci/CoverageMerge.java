import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.ZipFile;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.internal.data.CRC64;
import org.jacoco.core.tools.ExecFileLoader;

/// Merges JaCoCo's data into the file of the first argument. The others are its files of data, and the modules' jars.
///
/// A module's own tests run its compiled classes, and all others run its jar, whose classes may be rewritten for
/// Java 17. Their branches are the same, but JaCoCo knows a class by its checksum, and would count only one of the two.
void main(String[] files) throws Exception {
    var measured = new ExecFileLoader();
    var compiledIds = new HashMap<Long, Long>();
    for (int i = 1; i < files.length; i++) {
        if (files[i].endsWith(".jar")) addIds(Path.of(files[i]), compiledIds);
        else measured.load(Path.of(files[i]).toFile());
    }
    var merged = new ExecFileLoader();
    for (ExecutionData each : measured.getExecutionDataStore().getContents()) {
        long id = compiledIds.getOrDefault(each.getId(), each.getId());
        merged.getExecutionDataStore().put(new ExecutionData(id, each.getName(), each.getProbes()));
    }
    merged.save(Path.of(files[0]).toFile(), false);
}

void addIds(Path jar, Map<Long, Long> compiledIds) throws Exception {
    try (var zip = new ZipFile(jar.toFile())) {
        for (var entry : zip.stream().filter(each -> each.getName().endsWith(".class")).toList()) {
            String name = entry.getName().replaceFirst("^META-INF/versions/[0-9]+/", "");
            Path compiled = jar.resolveSibling("classes").resolve(name);
            if (!Files.exists(compiled)) continue;
            compiledIds.put(CRC64.classId(zip.getInputStream(entry).readAllBytes()),
                    CRC64.classId(Files.readAllBytes(compiled)));
        }
    }
}
