package moldau.trials.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class PublishCommandTest {
    @Test
    void packagesOfOtherFilesThanTheClonesAreRefused(@TempDir Path home) throws Exception {
        var clone = new ScratchClone(home, "dist/publish", "dist/sources", "README.md");
        clone.write("pom.xml", "<revision>9.9</revision>\n");
        clone.write(".gitignore", "target\n");
        clone.write("target/moldau-9.9.tar.gz", "archive");
        clone.run(0, "mkdir target/packages && cd target && sha256sum moldau-9.9.tar.gz > moldau-9.9.tar.gz.sha256");
        String publish = "dist/publish --files ../published";
        clone.run(2, publish);

        clone.run(0, "dist/sources > target/packages/sources");
        String packed = clone.read("README.md");
        clone.write("README.md", packed + "New figures.\n");
        assertTrue(clone.run(2, publish).getFirst().contains("run .ci/run packages chart"));
        assertFalse(Files.exists(home.resolve("published")));

        clone.write("README.md", packed);
        clone.commit("");
        clone.run(0, publish);
        assertEquals("archive", clone.read("../published/moldau-9.9.tar.gz"));
    }
}
