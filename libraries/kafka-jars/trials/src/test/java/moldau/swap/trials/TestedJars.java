package moldau.swap.trials;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The parts of this module's class path, on which Apache's jars come before those that stand in for them.
final class TestedJars {
    static final List<Path> APACHES = matching("/org/apache/kafka/");
    /// With the library that only Apache's Streams needs.
    static final List<Path> APACHES_WHOLE = matching("/org/apache/kafka/|/com/fasterxml/jackson/core/");
    /// Jars, or folders of classes where the build has not packed them.
    static final List<Path> SWAPPED = matching("/(kafka-[a-z-]+/target/|moldau-kafka-[^/]+\\.jar$)");
    static final List<Path> LIBRARIES = matching("/(slf4j-api|zstd-jni|lz4-java|snappy-java|rocksdbjni)-[^/]+\\.jar$");
    static final List<Path> LOGBACK = matching("/logback-[^/]+\\.jar$");
    static final List<Path> PROGRAM = matching("/test-classes$");

    private TestedJars() {}

    private static List<Path> matching(String pattern) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(Pattern.compile(pattern).asPredicate()).map(Path::of).toList();
    }
}
