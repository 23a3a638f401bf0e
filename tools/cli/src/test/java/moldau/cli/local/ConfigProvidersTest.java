package moldau.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Failure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigProvidersTest {
    private static final String KAFKAS = "org.apache.kafka.common.config.provider.";
    private static final Map<String, String> ENVIRONMENT = Map.of("SECRET", "$1 {x}", "HOME", "h");

    @TempDir
    Path dir;

    private static Map<String, String> filled(Map<String, String> more) {
        var given = new HashMap<>(Map.of("config.providers", "env, file,dir",
                "config.providers.env.class", KAFKAS + "EnvVarConfigProvider",
                "config.providers.env.param.allowlist.pattern", "SEC.*",
                "config.providers.file.class", KAFKAS + "FileConfigProvider",
                "config.providers.dir.class", KAFKAS + "DirectoryConfigProvider"));
        given.putAll(more);
        return ConfigProviders.filled(given, ENVIRONMENT);
    }

    @Test
    void valuesComeFromWhereTheFileSays() throws IOException {
        Files.writeString(dir.resolve("a.properties"), "key=v\n");
        Files.writeString(dir.resolve("whole"), "w");

        assertEquals(Map.of("a", "<$1 {x}|v>", "b", "w", "c", "${other:x}"), filled(Map.of(
                "a", "<${env:SECRET}|${file:" + dir + "/a.properties:key}>",
                "b", "${dir:" + dir + ":whole}", "c", "${other:x}")));
    }

    @Test
    void whatIsNotThereOrNotAllowedIsNamedAndNothingElse() throws IOException {
        Files.writeString(dir.resolve("a.properties"), "key=v\n");
        String file = "${file:" + dir + "/a.properties:";
        for (Map<String, String> each : List.of(
                Map.of("a", "${env:HOME}"), Map.of("a", "${env:SECRETS}"), Map.of("a", file + "none}"),
                Map.of("a", file + "key}", "config.providers.file.param.allowed.paths", "/elsewhere"),
                Map.of("a", "${file:/elsewhere/../" + dir + "/a.properties:key}",
                        "config.providers.file.param.allowed.paths", "/elsewhere"))) {
            String why = assertThrows(Failure.class, () -> filled(each)).getMessage();
            assertTrue(why.startsWith("a refers to ${"), why);
        }
        assertThrows(Failure.class, () -> filled(Map.of("a", "${file:" + dir + "/none:key}")));
        assertThrows(Failure.class, () -> filled(Map.of("config.providers.env.class", "a.Plugin")));
    }

    @Test
    void anAllowedDirectoryMayBeNamedThroughALink() throws IOException {
        Path secrets = Files.createDirectory(dir.resolve("secrets"));
        Files.writeString(secrets.resolve("password"), "p");
        Path link = Files.createSymbolicLink(dir.resolve("link"), secrets);

        for (Path allowed : List.of(secrets, link)) {
            for (Path named : List.of(secrets, link)) {
                assertEquals(Map.of("a", "p"), filled(Map.of("a", "${dir:" + named + ":password}",
                        "config.providers.dir.param.allowed.paths", allowed.toString())));
            }
        }
    }

    @Test
    void withoutProvidersADollarIsADollar() {
        var given = Map.of("a", "${env:SECRET}");
        assertEquals(given, ConfigProviders.filled(given, ENVIRONMENT));
    }
}
