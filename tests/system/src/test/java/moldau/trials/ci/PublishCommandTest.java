package moldau.trials.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
@Tag("long")
@Tag("slow")
@Tag("services")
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
        clone.commit();
        clone.run(0, publish);
        assertEquals("archive", clone.read("../published/moldau-9.9.tar.gz"));
    }

    @Test
    void theImagesOfAllArchitecturesGetOneTag(@TempDir Path home) throws Exception {
        var clone = new ScratchClone(home, "dist/publish", "dist/sources");
        clone.write("pom.xml", "<revision>9.9</revision>\n");
        clone.write(".gitignore", "target\n");
        clone.write("target/moldau-9.9.tar.gz", "archive");
        clone.run(0, "mkdir target/packages && cd target && sha256sum moldau-9.9.tar.gz > moldau-9.9.tar.gz.sha256");
        for (String each : List.of("amd64", "arm64")) {
            clone.write("../" + each + "/blobs/sha256/of-" + each, "manifest");
            clone.write("../" + each + "/index.json", """
                    {"manifests":[{"digest":"sha256:of-%s","size":8,"annotations":{"name":"9.9"}}]}
                    """.formatted(each));
            clone.run(0, "tar -cf target/packages/moldau-9.9-image-%1$s.tar -C ../%1$s .".formatted(each));
        }
        // This stands in for skopeo, and keeps the layout that it is to upload whole.
        clone.write("../bin/skopeo", "#!/bin/bash\n[ \"$3\" = --all ] && cp -R \"${4#oci:}\" ../uploaded\n");
        clone.run(0, "chmod +x ../bin/skopeo && dist/sources > target/packages/sources");

        assertEquals(List.of("publish: the image is localhost/moldau:9.9, for amd64 arm64"),
                clone.run(0, "PATH=$PWD/../bin:$PATH dist/publish --image localhost/moldau"));
        String digest = clone.read("../uploaded/index.json").replaceAll(".*sha256:(\\w+).*", "$1");
        String index = clone.read("../uploaded/blobs/sha256/" + digest);
        for (String each : List.of("amd64", "arm64")) {
            assertTrue(index.contains("""
                    {"digest":"sha256:of-%1$s","size":8,"platform":{"os":"linux","architecture":"%1$s"}}\
                    """.formatted(each)), index);
            assertEquals("manifest", clone.read("../uploaded/blobs/sha256/of-" + each));
        }
    }
}
