package moldau.trials.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import moldau.client.common.utils.AppInfoParser;
import moldau.server.Version;
import moldau.wire.conversation.Link;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The version is the property `revision` of the root POM, and all that shows a version follows it. With
/// `-Ddocs.write=true` the test writes it into the manual, the Compose file and the chart.
@Tag("manual")
class VersionTest {
    private static final String VERSION = Pattern.compile("<revision>(.*)</revision>")
            .matcher(Page.of("pom.xml").text()).results().findFirst().orElseThrow().group(1);

    /// The group is what precedes a version: in a file name, an image's tag, a dependency or the chart.
    private static final Pattern MENTION = Pattern.compile("(?m)(moldau[-_:]|^(?:version|appVersion): "
            + "|<artifactId>moldau[a-z-]*</artifactId>\\s*<version>)\\d+\\.\\d+\\.\\d+(?:[-~]SNAPSHOT)?");

    @Test
    void theExamplesAndTheChartNameThisVersion() throws IOException {
        var files = new ArrayList<>(Page.below("README.md", "docs"));
        files.addAll(List.of(Page.of("dist/compose/compose.yaml"), Page.of("dist/helm/moldau/Chart.yaml")));
        files.add(Page.of("examples/pom.xml"));
        var stale = new ArrayList<String>();
        for (Page file : files) {
            // The version of a Debian package has a tilde in place of the hyphen.
            String current = MENTION.matcher(file.text()).replaceAll(found ->
                    "$1" + (found.group(1).endsWith("_") ? VERSION.replace('-', '~') : VERSION));
            if (current.equals(file.text())) continue;
            if (Boolean.getBoolean("docs.write")) Files.writeString(file.file(), current);
            else stale.add(file.name());
        }

        assertEquals(List.of(), stale, "run .ci/write-docs");
    }

    @Test
    void theChangelogHasASectionForThisVersion() {
        assertTrue(Page.of("CHANGELOG.md").headings().contains(VERSION.replace("-SNAPSHOT", "")));
    }

    @Test
    void nodesAndClientsReportThisVersion() {
        assertEquals("Moldau " + VERSION, Version.text());
        assertEquals("moldau-" + VERSION, AppInfoParser.getCommitId());
        assertEquals(VERSION, Link.HELLO.clientSoftwareVersion());
    }
}
