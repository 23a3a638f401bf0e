package moldau.trials.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.state.cluster.Capability;

/// Finds in the sources whatever looks like an extension of Kafka's formats. It sees literals and the constants of the
/// same file, but no name that is computed.
final class ExtensionsInCode {
    private static final Pattern OWN_TAG = Pattern.compile("\\btag (\\d{5,})");
    private static final Pattern COMMENT_LINE = Pattern.compile("(?m)^ *//.*");
    private static final Pattern CONSTANT = Pattern.compile("final (?:String|int) ([A-Z_]+) =\\s+\"?([-\\w.]+)\"?;");
    private static final Pattern OWN_NAME = Pattern.compile("\"(-?moldau[-.][-a-z0-9.]+|__?[a-z][-\\w.]*)\"");
    /// These calls take the names of system properties, threads, metrics and temporary files.
    private static final Pattern NOT_STORED =
            Pattern.compile("(?:getProperty|getBoolean|getInteger|World|Metric\\.\\w+|createTemp\\w+)\\(\"[^\"]*\"");
    private static final Pattern TOPIC_OR_FEATURE =
            Pattern.compile("(?:TOPIC = |FEATURE = |Feature\\(|new NewTopic\\()\"([-\\w.]+)\"");
    private static final Pattern BROKER_ID =
            Pattern.compile("ConfigResource(?:\\.broker\\(|\\([\\w.]*BROKER, )([^)]*)");
    private static final Pattern FILE_NAME =
            Pattern.compile("(?:new (?:Path|File|OffsetInName)|\\.child|\\.resolve(?:Sibling)?)\\(((?:\\(\\)|[^()])*)");
    private static final Pattern FILE_SUFFIX = Pattern.compile("\"(\\.[a-z][-a-z_.]*)\"");
    private static final Pattern WRITTEN_TAG = Pattern.compile("beginTag\\(([^)]*)");
    private static final Pattern OPERAND = Pattern.compile("\"([-\\w.]{2,})\"|(-?\\b\\d\\w*)|\\b([A-Z_]+)\\b");
    private static final Pattern SETTING = Pattern.compile("(?m)^\\| `(moldau\\.[^`]*)`");
    private static final Pattern WRITES_DATA =
            Pattern.compile("node/(log|broker|server)/.*|libraries/streams/.*/engine/.*");
    /// Kafka's own tags count up from 0.
    private static final int KAFKAS_TAGS_END = 100;

    private final Map<String, String> settingsPages = SettingsPages.all();
    private final Set<String> settings = all(SETTING, String.join("", settingsPages.values()))
            .collect(Collectors.toSet());
    private final Map<String, String> found = new TreeMap<>();

    /// Returns each name with a place that has it.
    Map<String, String> found() {
        return found;
    }

    ExtensionsInCode scanRepository() throws IOException {
        for (String group : List.of("core/wire", "node", "services", "libraries/client", "libraries/streams",
                "tools/apply", "tools/cli")) {
            try (Stream<Path> files = Files.walk(Page.ROOT.resolve(group))) {
                for (Path file : files.toList()) {
                    String name = Page.ROOT.relativize(file).toString();
                    if (name.matches("\\w+/[-\\w]+/src/main/.*\\.(java|api|record|data)")) {
                        scan(name, Files.readString(file));
                    }
                }
            }
        }
        for (Capability each : Capability.values()) found.put(each.feature() + " " + each.level(), "Capability");
        // Unlike a node's settings, these are stored in the metadata, where every release meets them.
        for (String page : List.of("topic.md", "group.md")) {
            all(SETTING, settingsPages.get(page)).forEach(each -> found.put(each, "the settings in " + page));
        }
        return this;
    }

    /// @param file relative to the repository's root
    ExtensionsInCode scan(String file, String text) {
        List<String> names = file.endsWith(".java") ? inJava(file, text) : inSchema(text);
        names.forEach(each -> found.putIfAbsent(each, file));
        return this;
    }

    /// Names a tagged field as `Message parent.field tag`.
    private static List<String> inSchema(String text) {
        var names = new ArrayList<String>();
        var parents = new HashMap<Integer, String>();
        String definition = "";
        String message = "";
        for (String line : text.replaceAll("#.*", "").lines().filter(each -> !each.isBlank()).toList()) {
            String[] words = line.strip().split(" +");
            int depth = line.indexOf(words[0]) / 2;
            if (depth == 0) {
                if (words[0].matches("api|record|data")) definition = words[1];
                boolean isBody = words[0].matches("request|response|key|value");
                message = isBody ? definition + " " + words[0] : definition;
                parents.put(0, words[0].equals("struct") ? words[1] + "." : "");
                continue;
            }
            parents.put(depth, words[0] + ".");
            Matcher tag = OWN_TAG.matcher(line);
            if (tag.find()) names.add(message + " " + parents.get(depth - 1) + words[0] + " " + tag.group(1));
        }
        return names;
    }

    private List<String> inJava(String file, String text) {
        String code = COMMENT_LINE.matcher(text).replaceAll("");
        if (code.contains("\"moldau")) code = NOT_STORED.matcher(code).replaceAll("");
        var constants = new HashMap<String, String>();
        CONSTANT.matcher(code).results().forEach(each -> constants.put(each.group(1), each.group(2)));
        var names = new ArrayList<String>();
        all(OWN_NAME, code).filter(each -> !isSetting(each)).forEach(names::add);
        if (file.matches("(node|services)/.*")) all(TOPIC_OR_FEATURE, code).forEach(names::add);
        operands(BROKER_ID, code, constants).filter(each -> each.startsWith("-")).forEach(names::add);
        if (WRITES_DATA.matcher(file).matches()) {
            operands(FILE_NAME, code, constants).filter(each -> !each.matches("-?\\d+")).forEach(names::add);
            all(FILE_SUFFIX, code).forEach(names::add);
        }
        // Where the tag is a variable, it can be any constant of the file.
        Stream<String> tags = all(WRITTEN_TAG, code).anyMatch(each -> each.matches("[a-z]\\w*"))
                ? constants.values().stream() : Stream.of();
        Stream.concat(tags, operands(WRITTEN_TAG, code, constants)).map(each -> each.replace("_", ""))
                .filter(each -> each.matches("\\d+|0x\\p{XDigit}+") && Long.decode(each) >= KAFKAS_TAGS_END)
                .forEach(each -> names.add(file.replaceAll(".*/|\\.java", "") + " " + each));
        return names;
    }

    private boolean isSetting(String name) {
        return settings.contains(name) || name.startsWith("moldau.internal.")
                || name.endsWith(".") && settings.stream().anyMatch(each -> each.startsWith(name));
    }

    /// The literals and the values of the constants in the arguments of a call.
    private static Stream<String> operands(Pattern call, String code, Map<String, String> constants) {
        return all(call, code).flatMap(arguments -> OPERAND.matcher(arguments).results())
                .map(each -> each.group(3) != null ? constants.get(each.group(3)) : each.group().replace("\"", ""))
                .filter(Objects::nonNull);
    }

    private static Stream<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(each -> each.group(1));
    }
}
