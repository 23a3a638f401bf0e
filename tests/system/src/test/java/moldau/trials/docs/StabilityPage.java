package moldau.trials.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/// Writes the page on stability, whose table of public classes comes from `libraries/public-api.txt`.
final class StabilityPage {
    private static final String TEXT = """
            # Stability and the public API

            - **A program or script that follows the manual of 1.0.0 or a later release keeps working.** A release
              breaks it only where users gain, and the [changelog](../../CHANGELOG.md) then has the upgrade step. A
              right and safe default is such a gain. A release may also add things, such as a field in JSON or a
              constant of an enum.
            - **Everything that the manual does not show may change in any release.**
            - **No code is kept only so that old programs run.** What is replaced is removed.
            - **The stored data of every release opens whole** in every later release.
            - **Apache Kafka's protocol, formats, flags and API stay**, because Moldau replaces it.
            - **[A rolling upgrade and a downgrade](../operate/upgrade.md) work between a release and the previous
              one.**

            | a break has an upgrade step | may change without notice |
            |---|---|
            | the public Java API below | all other classes, even if Java calls them `public` |
            | [commands and options](cli.md), and output that scripts parse | help texts and hints |
            | [settings](configuration.md) | the descriptions of settings |
            | the HTTP routes in the manual | other routes, and the HTML, scripts and styles of web pages |
            | [metric names](metrics.md) | the wording of log messages |
            | [error codes and exit statuses](errors.md) | the wording of error messages |

            ## The public Java API

            The public API consists of the public and protected members of these classes. The Javadoc shows the same
            classes. Use one version for all of Moldau's artifacts.

            | artifacts | classes |
            |---|---|
            %s
            `.*` stands for the classes of a package. `.**` adds the packages below it, except those named `internal` or
            `internals`.

            ## Java modules

            Each jar is an automatic module. Its name is that of the artifact with dots for hyphens, such as
            `moldau.client` or `moldau.kafka.clients`, even if you rename the file. The test drivers of Streams share
            packages with Streams itself, so run those tests on the class path.

            An automatic module cannot require its dependencies, such as `org.slf4j`. Start a modular program with
            `--add-modules ALL-MODULE-PATH`, or require them yourself.
            """;

    private StabilityPage() {}

    static String text() throws IOException {
        var sections = new LinkedHashMap<String, List<String>>();
        for (String line : Files.readAllLines(Page.ROOT.resolve("libraries/public-api.txt"))) {
            if (line.startsWith("[")) sections.put(line.substring(1, line.length() - 1), new ArrayList<>());
            else if (!line.isBlank() && !line.startsWith("#")) sections.lastEntry().getValue().add(line);
        }
        return TEXT.formatted(sections.entrySet().stream()
                .map(each -> "| " + asCode(List.of(each.getKey().split(", "))) + " | " + asCode(each.getValue()))
                .collect(Collectors.joining(" |\n", "", " |\n")));
    }

    private static String asCode(List<String> names) {
        return "`" + String.join("`, `", names) + "`";
    }
}
