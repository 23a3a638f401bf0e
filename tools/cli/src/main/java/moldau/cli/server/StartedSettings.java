package moldau.cli.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.broker.config.EnvironmentSettings;
import moldau.cli.local.SettingsFile;
import moldau.cli.options.Arguments;

/// The settings that another process's node was started with, from its command line, its directory and its variables.
public final class StartedSettings {
    private StartedSettings() {}

    /// @param words the process's arguments after the main class
    /// @throws moldau.base.failure.Failure if its options or its file cannot be read
    public static Map<String, String> of(ProcessHandle process, List<String> words) {
        String first = words.isEmpty() ? "" : words.getFirst();
        boolean isScript = first.equals("kafka-server-start");
        int options = isScript ? 1 : first.equals("server") ? 2 : 0;
        Arguments given = ServerStart.grammar().read(words.subList(options, words.size()));
        Path proc = Path.of("/proc", Long.toString(process.pid()));
        // Without /proc, our own directory is the best guess.
        Path directory = Files.exists(proc) ? proc.resolve("cwd") : Path.of("");
        Map<String, String> variables = variables(proc);
        String file = GeneratedNode.of(given, directory) instanceof GeneratedNode generated ? generated.file()
                : NodeOptions.file(given);
        var settings = new HashMap<>(file == null ? Map.of("node.id", "1", "process.roles", "broker,controller")
                : SettingsFile.read(directory.resolve(file).toString(),
                        variables.isEmpty() ? System.getenv() : variables));
        if (!isScript || NodeOptions.file(given) == null) settings.putAll(EnvironmentSettings.read(variables));
        settings.putAll(given.pairs("--set"));
        return settings;
    }

    private static Map<String, String> variables(Path proc) {
        var variables = new HashMap<String, String>();
        try {
            String all = new String(Files.readAllBytes(proc.resolve("environ")), StandardCharsets.UTF_8);
            for (String each : all.split("\0")) {
                String[] pair = each.split("=", 2);
                if (pair.length == 2) variables.put(pair[0], pair[1]);
            }
        } catch (IOException _) {
            // The system has no /proc, or the process is another user's, which we may not stop either.
        }
        return variables;
    }
}
