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

            Programs, scripts and data of every release keep working with later releases. A release may add things, such
            as a field in JSON or a constant of an enum, and may correct a wrong result. The
            [changelog](../../CHANGELOG.md) says what to check before you upgrade.

            | stable | may change in any release |
            |---|---|
            | the public Java API below | all other classes, even if Java calls them `public` |
            | [commands and options](cli.md), and output that scripts parse | help texts and hints |
            | [settings](configuration.md) | the descriptions of settings |
            | HTTP routes | the HTML, scripts and styles of web pages |
            | [metric names](metrics.md) | the wording of log messages |
            | [error codes and exit statuses](errors.md) | the wording of error messages |
            | stored data, which every later release opens | the steps of [a downgrade](../operate/upgrade.md) |

            ## The public Java API

            A program that uses the public and protected members of these classes links and compiles with later
            releases. The Javadoc shows the same classes. Use one version for all of Moldau's artifacts.

            | artifacts | classes |
            |---|---|
            %s
            `.*` stands for the classes of a package. `.**` adds the packages below it, except those named `internal` or
            `internals`.

            ## Deprecation

            A deprecated member keeps working, and its Javadoc says what to use instead.

            ## Internal members

            Members that are marked `@Internal` take or return internal types, such as the protocol's messages. The
            Javadoc leaves them out. They keep working, and so do the public methods and fields of those types and of
            the records inside them. Do not implement those types. The constructors of messages and of `NodeSettings`
            gain fields, so start from a message's `DEFAULT` instead. New programs should use these replacements:

            | instead of such members of | use |
            |---|---|
            | `moldau.client.Admin`, `Groups`, `Replicas` and their like | `moldau.client.admin.Admin` |
            | `ProducerSettings`, `StreamsSettings` and their like | `ProducerConfig`, `StreamsConfig` and their like |
            | `moldau.client.Producer` and `Consumer` | `open(Map)` |
            | `moldau.server.Server` | `start(Map)` or `startDevelopment(Map)` |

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
