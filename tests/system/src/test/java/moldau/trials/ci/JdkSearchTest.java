package moldau.trials.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The launcher finds a JDK 25 where its installer has put it, although `JAVA_HOME` names an older one.
class JdkSearchTest {
    private static final String SEARCH = "env -i PATH=/nowhere JAVA_HOME=./old HOME=./me MOLDAU_SYSTEM_ROOT=."
            + " \"$BASH\" --norc -euc '. bin/launch.sh; find_jdk; echo \"$JDK\"'";

    private ScratchClone clone;

    @BeforeEach
    void begin(@TempDir Path home) throws Exception {
        clone = new ScratchClone(home, "bin/launch.sh", "bin/memory.sh");
        install("old", "17.0.15");
    }

    @ParameterizedTest
    @ValueSource(strings = {"usr/lib/jvm/java-25-openjdk-amd64", "me/.jdks/jdk-25.0.1+8",
        "me/.sdkman/candidates/java/25.0.1-tem", "me/.asdf/installs/java/temurin-25.0.1+8",
        "me/.local/share/mise/installs/java/25.0.1", "Library/Java/JavaVirtualMachines/temurin-25.jdk/Contents/Home",
        "opt/homebrew/opt/openjdk@25/libexec/openjdk.jdk/Contents/Home",
        "usr/local/opt/openjdk/libexec/openjdk.jdk/Contents/Home", "home/linuxbrew/.linuxbrew/opt/openjdk/libexec"})
    void itIsFound(String directory) throws Exception {
        install(directory, "25.0.1");

        assertEquals(List.of("./" + directory), clone.run(0, SEARCH));
    }

    @Test
    void withoutOneTheAdviceNamesADirectoryThatIsSearched() throws Exception {
        install("me/.asdf/installs/java/temurin-21", "21.0.5");

        String advice = String.join("\n", clone.run(1, SEARCH));

        assertTrue(advice.contains("Debian 12") && advice.contains("tar -C ~/.jdks"), advice);
    }

    private void install(String directory, String version) throws Exception {
        clone.write(directory + "/release", "JAVA_VERSION=\"" + version + "\"\n");
        clone.write(directory + "/bin/java", "");
        assertTrue(clone.root.resolve(directory + "/bin/java").toFile().setExecutable(true));
    }
}
