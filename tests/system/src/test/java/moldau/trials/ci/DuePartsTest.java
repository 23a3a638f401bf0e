package moldau.trials.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which commit a change is compared with. `ChoiceTest` has what follows from the changed files.
@Tag("long")
@Tag("slow")
@Tag("services")
class DuePartsTest {
    private static final String CHOICE = "tests/system/src/test/java/moldau/trials/choice/";
    private ScratchClone clone;

    @BeforeEach
    void begin(@TempDir Path home) throws Exception {
        var files = new ArrayList<>(List.of(".ci/due-parts", ".ci/changes.sh", "bin/launch.sh", "bin/memory.sh"));
        try (Stream<Path> sources = Files.list(Path.of("../..", CHOICE))) {
            sources.forEach(each -> files.add(CHOICE + each.getFileName()));
        }
        clone = new ScratchClone(home, files.toArray(String[]::new));
        clone.write("pom.xml", "<project/>");
        clone.write(".gitignore", "target");
        clone.commit();
    }

    @Test
    void aBranchIsComparedWithWhereItLeftMain() throws Exception {
        clone.run(0, "git checkout --quiet -b work");
        clone.write("dist/helm/moldau/values.yaml", "changed");
        clone.commit();
        clone.write("docs/get-started/concepts.md", "changed");

        assertEquals(List.of("lint", "verify", "chart", "site"), due(""));
    }

    @Test
    void onMainEveryPartIsDueUnlessABaseIsGiven() throws Exception {
        clone.write("dist/helm/moldau/values.yaml", "changed");
        clone.commit();
        clone.write("docs/get-started/concepts.md", "changed");

        assertEquals(allParts(), due(""));
        clone.commit();
        assertEquals(List.of("lint", "verify", "chart", "site"), due("HEAD~2"));
        assertTrue(clone.run(2, ".ci/due-parts misspelt").getFirst().contains("'misspelt' is no commit"));
    }

    @Test
    void inAFreshCloneEveryPartIsDueUntilATrackedFileChanges() throws Exception {
        clone.write("dist/helm/moldau/values.yaml", "changed");
        clone.commit();
        clone.write("docs/get-started/concepts.md", "changed");
        clone.commit();
        clone.run(0, "git update-ref refs/remotes/origin/main HEAD");
        clone.write("ci.log", "begun");

        assertEquals(allParts(), due(""));
        clone.write("docs/get-started/concepts.md", "changed again");
        assertEquals(List.of("lint", "verify", "site"), due(""));
    }

    @Test
    void aNamedFileMayHaveAnyFormOfItsPath() throws Exception {
        assertEquals(List.of("lint", "verify", "chart", "site"), due("--files ./dist/helm/a \"$PWD/docs/a.png\""));
    }

    /// The optional parts are not among these.
    private static List<String> allParts() throws Exception {
        String known = Files.readAllLines(Path.of("../../.ci/run")).stream().filter(line -> line.startsWith("known="))
                .findFirst().orElseThrow();
        return List.of(known.split("'")[1].split(" "));
    }

    private List<String> due(String arguments) throws Exception {
        clone.run(0, ".ci/due-parts " + arguments);
        return clone.read("target/choice/parts").lines().toList();
    }
}
