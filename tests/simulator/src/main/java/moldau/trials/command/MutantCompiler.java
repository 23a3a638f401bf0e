package moldau.trials.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/// Compiles the mutants for `tests/simulator/mutants.sh` in one process, because starting the compiler takes many times
/// as long as compiling one of them.
public final class MutantCompiler {
    private MutantCompiler() {}

    /// @param args directories, each with the patched sources of a mutant in `src`. Their classes go to `classes`,
    ///     which is left out if they do not compile.
    public static void main(String[] args) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            for (String each : args) {
                Path output = Files.createDirectory(Path.of(each, "compiling"));
                List<String> options = List.of("-nowarn", "-proc:none", "-parameters", "-d", output.toString());
                var sources = files.getJavaFileObjectsFromPaths(filesIn(Path.of(each, "src"), ".java"));
                boolean compiles = compiler.getTask(null, files, null, options, null, sources).call();
                if (compiles) Files.move(output, Path.of(each, "classes"));
            }
        }
    }

    static List<Path> filesIn(Path directory, String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(each -> each.toString().endsWith(suffix)).sorted().toList();
        }
    }
}
