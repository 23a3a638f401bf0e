package moldau.cli.connect;

import java.io.CharConversionException;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Utf8Text;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.base.fault.Malformed;
import moldau.base.os.WholeFile;
import moldau.base.settings.PropertiesText;
import moldau.records.json.PlainJson;

/// A connector's settings from a file: properties, a JSON object of settings, or the JSON that `POST /connectors`
/// takes. References such as `${env:NAME}` stay as they are, for the worker to resolve.
record ConnectorFile(String file, Map<String, String> settings) {
    private static final String NAME = "name";

    String name() {
        return settings.get(NAME);
    }

    /// @throws Failure if the file cannot be read or describes no connector
    static ConnectorFile read(String file) {
        byte[] bytes = bytes(file);
        boolean isJson = file.endsWith(".json")
                || Utf8Text.withoutMark(new String(bytes, StandardCharsets.UTF_8)).stripLeading().startsWith("{");
        Map<String, String> settings;
        try {
            settings = new LinkedHashMap<>(
                    isJson ? ofJson(PlainJson.read(Utf8Text.of(bytes))) : PropertiesText.parse(bytes));
        } catch (IllegalArgumentException | Malformed | CharConversionException e) {
            throw invalid(file, e.getMessage());
        }
        for (String key : List.of(NAME, "connector.class")) {
            if (settings.getOrDefault(key, "").isBlank()) throw invalid(file, "the setting " + key + " is missing");
            settings.put(key, settings.get(key).strip());
        }
        if (settings.get(NAME).chars().anyMatch(each -> each == '/' || each == '%')) {
            throw invalid(file, "its name contains '/' or '%', which the worker's REST API cannot address");
        }
        return new ConnectorFile(file, settings);
    }

    /// Reads a file that the user has named.
    static byte[] bytes(String file) {
        try {
            return WholeFile.read(Path.of(file), InputLimit.SETTINGS_FILE);
        } catch (NoSuchFileException _) {
            throw Failure.of(Exit.NOT_FOUND, "M-2003 NO_SUCH_FILE", file + " does not exist");
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", file + " cannot be read: " + e.getMessage());
        }
    }

    private static Map<String, String> ofJson(Object json) {
        if (!(json instanceof Map<?, ?> outer)) throw new IllegalArgumentException("expected a JSON object");
        if (!(outer.get("config") instanceof Map<?, ?> config)) return flat(outer);
        if (outer.containsKey("initial_state")) {
            throw new IllegalArgumentException("initial_state is not supported here; use the REST API for it");
        }
        Map<String, String> settings = flat(config);
        if (outer.get(NAME) instanceof String name && !settings.computeIfAbsent(NAME, _ -> name).equals(name)) {
            throw new IllegalArgumentException("the connector has two different names");
        }
        return settings;
    }

    private static Map<String, String> flat(Map<?, ?> object) {
        var settings = new LinkedHashMap<String, String>();
        object.forEach((key, value) -> settings.put((String) key, switch (value) {
            case String text -> text;
            case BigDecimal number -> number.toPlainString();
            case Boolean flag -> flag.toString();
            case null, default -> throw new IllegalArgumentException(key + " must be a text, a number or a boolean");
        }));
        return settings;
    }

    private static Failure invalid(String file, String why) {
        return Failure.of(Exit.FAILED, "M-2002 INVALID_SETTINGS", file + " describes no connector: " + why);
    }
}
