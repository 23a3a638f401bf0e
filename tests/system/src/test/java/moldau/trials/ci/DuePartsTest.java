package moldau.trials.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DuePartsTest {
    private ScratchClone clone;

    @BeforeEach
    void begin(@TempDir Path home) throws Exception {
        clone = new ScratchClone(home, ".ci/due-parts", "pom.xml");
        clone.commit();
    }

    @Test
    void aChangeOfTheBrokerAddsNoPartHoweverManyCommitsThereAre() throws Exception {
        for (int i = 0; i < 3; i++) {
            clone.write("node/broker/src/main/java/moldau/broker/Node.java", "version " + i);
            clone.commit();
            assertEquals(List.of(), due(""));
        }
    }

    @Test
    void aBranchIsComparedWithWhereItLeftMain() throws Exception {
        String main = clone.run(0, "git checkout --quiet -b work && git rev-parse --short main").getFirst();
        clone.write("dist/image/run", "changed");
        assertEquals(List.of("packages", "chart"), due(""));
        clone.commit();
        clone.write("libraries/client/src/main/java/moldau/client/Admin.java", "changed");
        clone.commit();

        assertEquals(List.of("java-17", "packages", "chart", "libraries"), due(""));
        assertEquals("ci: the base is " + main + " (change)", clone.run(0, ".ci/due-parts").getFirst());
    }

    @Test
    void mainIsComparedWithItsParentUnlessABaseIsGiven() throws Exception {
        clone.write("config/server.properties", "changed");
        clone.commit();
        clone.write("services/console/src/main/resources/home.js", "changed");
        clone.commit();

        assertEquals(List.of("browser", "services"), due(""));
        assertEquals(List.of("packages", "browser", "services"), due("HEAD~2"));
        assertTrue(clone.run(2, ".ci/due-parts misspelt").getFirst().contains("'misspelt' is no commit"));
    }

    @Test
    void aChangeOfTheManualAddsTheSite() throws Exception {
        clone.write("docs/get-started/concepts.md", "changed");

        assertEquals(List.of("site"), due(""));
    }

    @Test
    void everyPartIsDueAfterAChangeOfTheBuildAndWithoutABase() throws Exception {
        assertEquals(9, due("").size());
        clone.commit();
        clone.write("pom.xml", "changed");
        assertEquals(9, due("").size());
        clone.run(0, "rm -rf .git");
        assertEquals(9, due("").size());
    }

    private List<String> due(String base) throws Exception {
        return clone.run(0, ".ci/due-parts " + base).stream().filter(line -> line.contains(" because "))
                .map(line -> line.split(" ")[0]).toList();
    }
}
