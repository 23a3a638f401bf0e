package moldau.trials.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DuePartsTest {
    private static final String LONG_AGO = "2020-01-01T00:00:00Z";

    private ScratchClone clone;

    @BeforeEach
    void begin(@TempDir Path home) throws Exception {
        clone = new ScratchClone(home, ".ci/due-parts", "pom.xml");
        clone.commit(LONG_AGO);
    }

    @Test
    void changesOfTheBrokerRunEachPartInTurn() throws Exception {
        var parts = new ArrayList<String>();
        for (int i = 0; i < 8; i++) {
            clone.write("node/broker/src/main/java/moldau/broker/Node.java", "version " + i);
            clone.commit("");
            parts.addAll(due("its turn"));
            assertEquals(List.of(), due("has changed"));
        }
        assertEquals(List.of("browser", "chart", "connect", "java-17", "libraries", "mixed", "packages", "services"),
                parts.stream().sorted().toList());
    }

    @Test
    void aPartIsDueFromItsChangeUntilARunHasPassed() throws Exception {
        clone.commit(LONG_AGO);
        clone.write("dist/helm/moldau/values.yaml", "replicas: 3");
        assertEquals(List.of("chart"), due("has changed"));
        clone.run(0, ".ci/due-parts --passed");
        clone.commit("");
        clone.write("libraries/client/src/main/java/moldau/client/Admin.java", "changed");
        clone.commit("");
        assertEquals(List.of("java-17", "chart", "libraries"), due("has changed"));

        clone.run(0, ".ci/due-parts --passed");
        clone.write("services/console/src/main/resources/home.js", "changed");
        clone.commit("");
        assertEquals(List.of("browser", "services"), due("has changed"));
    }

    @Test
    void everyPartIsDueAfterAChangeOfTheBuildAndWithoutHistory() throws Exception {
        assertEquals(8, due("has changed").size());
        clone.run(0, "rm -rf .git");
        assertEquals(8, due("no history").size());
    }

    private List<String> due(String reason) throws Exception {
        return clone.run(0, ".ci/due-parts").stream().filter(line -> line.contains(reason))
                .map(line -> line.split(" ")[0]).toList();
    }
}
