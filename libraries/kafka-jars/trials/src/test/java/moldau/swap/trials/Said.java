package moldau.swap.trials;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The output of a process that has succeeded.
record Said(List<String> out, List<String> err) {
    /// A JVM that has our jars in the place of Apache's.
    ///
    /// @param arguments options of the JVM, the name of a class, and its arguments
    static ProcessBuilder onOurJars(List<Path> moreJars, List<String> arguments) {
        return on(Stream.of(TestedJars.SWAPPED, TestedJars.LIBRARIES, moreJars).flatMap(List::stream).toList(),
                arguments);
    }

    /// A JVM in which these jars come before the usual libraries.
    static ProcessBuilder on(List<Path> jars, List<String> arguments) {
        String classPath = Stream.of(TestedJars.PROGRAM, jars, TestedJars.LIBRARIES)
                .flatMap(List::stream).map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-ea", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED",
                "-Dstdout.encoding=UTF-8", "-cp", classPath));
        command.addAll(arguments);
        return new ProcessBuilder(command);
    }

    static Said by(ProcessBuilder program, Path folder) throws Exception {
        return by(program, folder, 2);
    }

    static Said by(ProcessBuilder program, Path folder, int minutesMax) throws Exception {
        return by(program, folder, minutesMax, 0);
    }

    /// @param status with which the process must end
    static Said by(ProcessBuilder program, Path folder, int minutesMax, int status) throws Exception {
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        Process process = program.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        try {
            boolean hasEnded = process.waitFor(minutesMax, TimeUnit.MINUTES);
            assertTrue(hasEnded, "it has come this far: " + Files.readString(out));
        } finally {
            process.destroyForcibly();
        }
        assertEquals(status, process.exitValue(), Files.readString(out) + Files.readString(err));
        return new Said(Files.readAllLines(out), Files.readAllLines(err));
    }
}
