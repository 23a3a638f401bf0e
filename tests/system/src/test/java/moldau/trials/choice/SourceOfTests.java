package moldau.trials.choice;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// What the text of one Java file among a module's tests says about when it has to run.
final class SourceOfTests {
    static final String ROOT = "/src/test/java/";
    /// Surefire runs the classes with these names.
    private static final Pattern RUN = Pattern.compile("Test.*|.*(Test|Tests|TestCase)");
    private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*//.*$");
    private static final Pattern ANNOTATIONS = Pattern.compile("(?m)(?:^ *@.*\\n)+");
    private static final Pattern TAG = Pattern.compile("[@.]Tag\\(\"(.*?)\"\\)");
    private static final Pattern TYPE = Pattern.compile("\\b[A-Z]\\w*");
    private static final Pattern PACKAGE = Pattern.compile("\\b(moldau(?:\\.[a-z]\\w*)+)\\.[A-Z*]");
    private static final Pattern OUTSIDE = Pattern.compile("\"(\\.\\./[-\\w./]+)\"");
    private static final Pattern SUPERCLASS = Pattern.compile("(?m)^(?:\\w+ )*class \\w+ extends (\\w+)");

    final String module;
    final String path;
    /// The class's name with its package.
    final String name;
    private final String code;
    private final Set<String> types;
    private final Set<String> namedPackages;
    /// The paths that it names outside its module, each from the root of the clone.
    private final List<Path> outside;
    /// The tags of the class, and then those of each method together with them.
    private final List<Set<String>> taggings = new ArrayList<>();

    SourceOfTests(String module, String path, String text) {
        this.module = module;
        this.path = path;
        name = classOf(path);
        code = COMMENT.matcher(text).replaceAll("");
        types = TYPE.matcher(code).results().map(MatchResult::group).collect(Collectors.toSet());
        namedPackages = all(PACKAGE, code);
        outside = all(OUTSIDE, code).stream().map(each -> Path.of(module, each).normalize()).toList();
        var ofClass = new HashSet<String>();
        taggings.add(ofClass);
        ANNOTATIONS.matcher(code).results().map(MatchResult::group).forEach(block -> {
            Set<String> tags = all(TAG, block);
            if (block.startsWith("@")) {
                ofClass.addAll(tags);
            } else if (!tags.isEmpty()) {
                tags.addAll(ofClass);
                taggings.add(tags);
            }
        });
    }

    private static Set<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(each -> each.group(1)).collect(Collectors.toSet());
    }

    /// Returns the name, with its package, of the class in this file of any module's sources.
    static String classOf(String path) {
        return path.replaceFirst(".*?/src/\\w+/(java|resources)/", "").replaceFirst("\\.\\w+$", "").replace('/', '.');
    }

    static String packageOf(String className) {
        return className.substring(0, Math.max(0, className.lastIndexOf('.')));
    }

    private static String simple(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }

    boolean isRun() {
        return RUN.matcher(simple(name)).matches();
    }

    /// Takes over the tags of its superclass, if that is among `others`.
    void inherit(List<SourceOfTests> others) {
        Set<String> parents = all(SUPERCLASS, code);
        for (SourceOfTests other : others) {
            if (parents.contains(simple(other.name)) && uses(other.name)) taggings.addAll(other.taggings);
        }
    }

    Set<String> tags() {
        return taggings.stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    /// Returns the parts that run its long tests; none if it has only short ones.
    Set<Part> parts() {
        var parts = EnumSet.noneOf(Part.class);
        for (Set<String> tags : taggings) parts.addAll(partsOf(tags));
        return parts;
    }

    /// `.ci/run` has the same rule as an expression of tags.
    private static List<Part> partsOf(Set<String> tags) {
        for (Part alone : List.of(Part.SLOW, Part.CONNECT, Part.BROWSER, Part.TORTURE)) {
            if (tags.contains(alone.word())) return List.of(alone);
        }
        if (!tags.contains("long") && !tags.contains("sampled")) return List.of();
        List<Part> named = List.of(Part.MIXED, Part.LIBRARIES, Part.SERVICES).stream()
                .filter(part -> tags.contains(part.word())).toList();
        return named.isEmpty() ? List.of(Part.LONG) : named;
    }

    /// Whether one of its tags is this package of the product, or one above it.
    boolean isTaggedFor(String product) {
        return tags().stream().anyMatch(tag -> (product + ".").startsWith(tag + "."));
    }

    boolean uses(String className) {
        String itsPackage = packageOf(className);
        return types.contains(simple(className))
                && (packageOf(name).equals(itsPackage) || namedPackages.contains(itsPackage));
    }

    /// Whether it names this source of another module, or a directory of sources that holds it.
    boolean reads(String source) {
        return outside.stream().anyMatch(each -> each.toString().contains("/src/") && Path.of(source).startsWith(each));
    }

    /// Whether its code, not counting comments, has this name of a file or of a directory.
    boolean mentions(String file) {
        return outside.stream().anyMatch(each -> each.startsWith(file)) || code.contains(file)
                && Pattern.compile("[\"/ ]" + Pattern.quote(file) + "[\"/ \\n]").matcher(code).find();
    }
}
