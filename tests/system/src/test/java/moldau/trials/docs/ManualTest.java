package moldau.trials.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import moldau.trials.kit.JavaCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The manual stays connected and searchable.
@Tag("manual")
class ManualTest {
    private static final List<Page> GUIDES = Page.below("docs/get-started", "docs/develop", "docs/operate");

    @Test
    void everyLinkLeadsToAFileAndAHeadingThatExist() {
        var broken = new ArrayList<String>();
        for (Page page : Page.below("README.md", "CHANGELOG.md", "CONTRIBUTING.md", "docs", "core", "node",
                "libraries", "tools", "tests")) {
            for (String link : page.links()) {
                if (!link.matches("https?://.*") && !resolves(page, link)) broken.add(page.name() + ": " + link);
            }
        }

        assertEquals(List.of(), broken);
    }

    private static boolean resolves(Page from, String link) {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? from.file() : from.file().resolveSibling(parts[0]);
        return Files.exists(target) && (parts.length == 1 || Page.of(target.toString()).anchors().contains(parts[1]));
    }

    @Test
    void theIndexLinksToEveryPageOrToItsDirectory() {
        Page index = Page.of("docs/README.md");
        List<Path> linked = index.links().stream().map(link -> index.file().resolveSibling(link)).toList();

        assertEquals(List.of("docs/README.md"), Page.below("docs").stream()
                .filter(page -> !linked.contains(page.file()) && !linked.contains(page.file().getParent()))
                .map(Page::name).toList());
    }

    @Test
    void theTermsThatKafkaUsersSearchForAreInHeadings() {
        String headings = String.join("\n", GUIDES.stream().flatMap(page -> page.headings().stream()).toList())
                .toLowerCase(Locale.ROOT);

        assertEquals(List.of(), Stream.of("acl", "authorization", "authentication", "mtls", "corruption", "dashboard",
                "decommission", "consumer lag", "interactive queries", "troubleshooting", "quickstart", "kubernetes",
                "concepts", "sizing", "rebalances")
                .filter(term -> !headings.contains(term)).toList());
    }

    /// A new user has no release before 1.0.0. Another product's version passes in the form `artifact:0.4.0`.
    @Test
    void onlyThePagesAboutUpgradesNameAnEarlyRelease() {
        Pattern early = Pattern.compile("(?<![\\w.:])0\\.[1-8]\\.[\\dx]\\b|Moldau 0\\.[1-8]\\b");

        assertEquals(List.of(), Page.below("README.md", "CONTRIBUTING.md", "SECURITY.md", "docs").stream()
                .filter(page -> !page.name().equals("docs/reference/extensions.md"))
                .flatMap(page -> page.text().lines().filter(early.asPredicate()).map(line -> page.name() + ": " + line))
                .toList());
    }

    /// A guide that names a setting which the code has lost would send its reader to a warning.
    @Test
    void everySettingOfOursThatAGuideNamesExists() {
        String reference = String.join("", SettingsPages.all().values());
        Pattern setting = Pattern.compile("(?m)(?<=^|[`, ])moldau(\\.[a-z]+)+(?=[`=])");

        assertEquals(List.of(), GUIDES.stream()
                .flatMap(page -> setting.matcher(page.text()).results().map(MatchResult::group))
                .filter(key -> !reference.contains("| `" + key + "` |"))
                .filter(key -> !key.startsWith("moldau.client.")).toList());
    }

    /// People find a row of the troubleshooting tables by searching for the words that they saw in a log.
    @Test
    void everyMessageInTheTroubleshootingTablesIsOneThatTheCodePrints() throws IOException {
        var unseen = new TreeSet<String>();
        for (String row : Page.of("docs/operate/troubleshooting.md").text().split("\n")) {
            if (!row.startsWith("| `")) continue;
            Pattern.compile("`(.*?)`").matcher(row.split("\\|")[1]).results().forEach(it -> unseen.add(it.group(1)));
        }
        assertFalse(unseen.isEmpty());

        Pattern concatenation = Pattern.compile("\"\\s*\\+ \"");
        for (String group : List.of("core", "node", "tools")) {
            try (Stream<Path> files = Files.walk(Page.ROOT.resolve(group))) {
                for (Path file : files.filter(each -> each.toString().matches(".*/src/main/.*\\.java")).toList()) {
                    unseen.removeIf(concatenation.matcher(Files.readString(file)).replaceAll("")::contains);
                }
            }
        }

        assertEquals(List.of(), List.copyOf(unseen));
    }

    @Test
    void everyClassInTheMapFromKafkasCodeExists() {
        String page = Page.of("docs/internals/architecture.md").text();
        String map = page.substring(page.indexOf("## For those who know"), page.indexOf("## Glossary"));
        List<String> names = Pattern.compile("`(([a-z]+\\.)+[A-Z]\\w+)`").matcher(map).results()
                .map(each -> each.group(1)).toList();
        assertFalse(names.isEmpty());

        assertEquals(List.of(), names.stream()
                .filter(each -> getClass().getResource("/moldau/" + each.replace('.', '/') + ".class") == null)
                .toList());
    }

    @Test
    void theProgramsOfTheGuidesAreThoseInTheExamplesDirectory() throws IOException {
        for (var each : Map.of("PageViews", "streams", "ParallelOrders", "parallel-consumer",
                "OrderProducer", "java-clients", "OrderConsumer", "java-clients",
                "PageViewsTest", "testing-your-application").entrySet()) {
            String program = Files.readString(Page.ROOT.resolve("examples/" + each.getKey() + ".java"));
            Page page = Page.of("docs/develop/" + each.getValue() + ".md");

            assertTrue(page.blocks().contains(new Page.Block("java", program)), each.toString());
        }
    }

    @Test
    void completeProgramsCompileOnJava17AsPrinted(@TempDir Path classes) throws IOException {
        var arguments = new ArrayList<>(List.of("--release", "17", "-proc:none", "-nowarn", "-d", classes.toString(),
                "-cp", JavaCommand.classPath()));
        int options = arguments.size();
        for (Page page : GUIDES) {
            for (Page.Block block : page.blocks()) {
                if (!block.language().equals("java") || !block.text().contains("void main(")) continue;
                String name = Pattern.compile("public class (\\w+)").matcher(block.text()).results().findFirst()
                        .map(each -> each.group(1)).orElse("Unnamed");
                arguments.add(Files.writeString(classes.resolve(name + ".java"), block.text()).toString());
            }
        }
        var errors = new ByteArrayOutputStream();

        int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));

        assertTrue(arguments.size() > options, "no program was found");
        assertEquals(0, status, errors::toString);
    }
}
