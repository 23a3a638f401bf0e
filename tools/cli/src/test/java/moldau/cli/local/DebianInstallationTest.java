package moldau.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// When the Debian package starts its service. Its script runs on a directory that stands in for the machine, with
/// commands that only say that they were called.
class DebianInstallationTest {
    private static final String START = "deb-systemd-invoke start";
    private static final String ENABLE = "deb-systemd-helper enable";
    private static final String STAND_INS = """
            for each in getent install chown chgrp chmod stat systemctl deb-systemd-helper deb-systemd-invoke; do
              eval "$each() { echo $each \\"\\$@\\" >&2; }"
            done
            """;

    @TempDir
    Path root;

    /// @param earlier the version whose settings are on the machine; empty if there are none
    private String configure(String earlier) throws Exception {
        Files.createDirectories(root.resolve("run/systemd/system"));
        String script = Files.readString(Path.of("../../dist/debian/postinst")).replaceAll(" /(var|etc|run)/", " $1/");
        Process process = new ProcessBuilder("bash", "-c", STAND_INS + script, "postinst", "configure", earlier)
                .directory(root.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes());
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    private void keepData() throws Exception {
        Files.createFile(Files.createDirectories(root.resolve("var/lib/moldau/data")).resolve("meta.properties"));
    }

    @Test
    void aFirstInstallationAndAnUpgradeStartTheService() throws Exception {
        String first = configure("");
        assertTrue(first.contains(ENABLE) && first.contains(START), first);
        keepData();
        assertTrue(configure("0.4.0").contains(START));
    }

    @Test
    void dataThatOutlastedAPurgeAreNotOpenedWithTheDefaultSettings() throws Exception {
        keepData();
        String output = configure("");
        assertFalse(output.contains(ENABLE) || output.contains(START), output);
    }
}
