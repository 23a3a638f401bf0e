package moldau.trials.choice;

import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The parts and the tests that a change can break.
///
/// - A change in a module chooses all tests of that module, and the short tests of the modules that stand on it. Of
///   their long tests it chooses those of the due [Part]s, and those that name a changed class or have its package as
///   a tag.
/// - A changed test chooses itself, and a helper or a resource the tests that use it.
/// - Any other file chooses the tests that name it. Unless it is a page, it also chooses all short tests.
/// - A file of the build chooses all parts but the optional ones.
/// - All those parts take all the time that a run has, so a change that chooses them all singles out no slow test.
final class Choice {
    private static final Pattern BUILD = Pattern.compile("^(pom\\.xml|\\.mvn/.*|\\.ci/(run|install\\.sh))$");
    private static final Pattern PAGE = Pattern.compile("^(docs|site)/.*|(?!.*/src/).*\\.md");
    private static final Pattern OF_TESTS = Pattern.compile(".*/src/(?!main/).*|tests/system/benchmarks/.*");
    /// The tag of the tests that read the manual.
    static final String MANUAL = "manual";

    private final Project project;
    /// Each due part, with a changed file that is its reason.
    private final Map<Part, String> parts = new EnumMap<>(Part.class);
    private final Set<String> affectedModules = new TreeSet<>();
    /// The tests that run whatever their part and their module are.
    private final Set<SourceOfTests> singled = new HashSet<>();

    private Choice(Project project) {
        this.project = project;
    }

    static Choice forChange(Project project, Collection<String> paths) {
        var choice = new Choice(project);
        for (String path : paths) choice.add(path);
        // Any file can be the target of a link, or the source of a generated page.
        choice.single(each -> each.tags().contains(MANUAL) && each.parts().isEmpty());
        choice.parts.putIfAbsent(Part.VERIFY, "something");
        return choice;
    }

    /// @param words names of parts, or [#MANUAL]
    static Choice ofParts(Project project, Collection<String> words) {
        var choice = new Choice(project);
        choice.affectedModules.addAll(project.modules.all());
        for (String word : words) {
            if (word.equals(MANUAL)) choice.single(each -> each.tags().contains(MANUAL));
            else choice.parts.put(Part.of(word), "");
        }
        return choice;
    }

    private void add(String path) {
        String module = project.modules.moduleOf(path);
        if (module != null && OF_TESTS.matcher(path).matches()) {
            parts.putIfAbsent(Part.LINT, path);
            // A test, too, can use what Java 17 lacks.
            if (Part.JAVA_17.isDueAfter(path)) parts.putIfAbsent(Part.JAVA_17, path);
            addFileOfTests(module, path);
            return;
        }
        boolean isOfBuild = BUILD.matcher(path).matches();
        for (Part part : Part.values()) {
            if (isOfBuild ? !part.isOptional() : part.isDueAfter(path)) parts.putIfAbsent(part, path);
        }
        if (!isOfBuild && !path.contains("/src/main/java/")) {
            singled.addAll(project.withUsers(mentioning(path, _ -> true)));
        }
        if (PAGE.matcher(path).matches()) return;
        parts.putIfAbsent(Part.VERIFY, path);
        if (module == null) affectedModules.addAll(project.modules.all());
        else addFileOfProduct(module, path);
    }

    private void addFileOfProduct(String module, String path) {
        Set<String> affected = project.modules.affectedBy(module);
        affectedModules.addAll(affected);
        if (affected.contains(ModuleGraph.SIMULATOR)) parts.putIfAbsent(Part.SEEDS, path);
        single(each -> each.module.equals(module));
        if (!path.contains("/src/main/")) return;
        String changed = SourceOfTests.classOf(path);
        single(each -> each.isTaggedFor(SourceOfTests.packageOf(changed)) || each.reads(path)
                || affected.contains(each.module) && each.uses(changed));
    }

    private void addFileOfTests(String module, String path) {
        Predicate<SourceOfTests> isOfModule = each -> each.module.equals(module);
        String name = SourceOfTests.classOf(path);
        List<SourceOfTests> users = path.contains(SourceOfTests.ROOT)
                ? project.sources(isOfModule.and(each -> each.path.equals(path) || each.uses(name)))
                : mentioning(path, isOfModule);
        if (users.isEmpty() && path.contains("/src/test/resources/")) {
            // The name of such a resource is put together, or a library reads it for all tests.
            String directory = SourceOfTests.packageOf(name);
            users = project.sources(isOfModule.and(each -> SourceOfTests.packageOf(each.name).equals(directory)));
            if (users.isEmpty()) users = project.sources(isOfModule);
        }
        singled.addAll(project.withUsers(users));
    }

    /// Returns the files that name this one, or else the nearest of its directories that any file names.
    private List<SourceOfTests> mentioning(String path, Predicate<SourceOfTests> among) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        // A name such as `run` is also a word.
        String distinct = name.contains(".") ? name : "../../" + path;
        List<SourceOfTests> found = project.sources(among.and(each -> each.mentions(distinct)
                || path.contains("/") && each.mentions(path)));
        String directory = path.replaceFirst(".*/(?=src/)", "");
        while (found.isEmpty() && !path.endsWith(".md") && directory.contains("/")) {
            String above = directory = directory.substring(0, directory.lastIndexOf('/'));
            if (!above.contains("/") || above.matches("src/(main|test)(/resources.*)?")) break;
            found = project.sources(among.and(each -> each.mentions(above)));
        }
        return found;
    }

    private void single(Predicate<SourceOfTests> which) {
        singled.addAll(project.sources(which));
    }

    Map<Part, String> parts() {
        return parts;
    }

    /// Returns the classes whose short tests run.
    List<SourceOfTests> shortTests() {
        boolean hasShortTests = parts.containsKey(Part.VERIFY) || parts.containsKey(Part.JAVA_17);
        return project.sources(each -> each.isRun()
                && (singled.contains(each) || hasShortTests && affectedModules.contains(each.module)));
    }

    /// Returns the classes whose long tests run.
    List<SourceOfTests> longTests() {
        return project.sources(each -> each.isRun() && each.parts().stream().anyMatch(part -> runs(each, part)));
    }

    private boolean runs(SourceOfTests test, Part part) {
        if (affectedModules.contains(test.module) && parts.containsKey(part)) return true;
        return singled.contains(test) && !(part == Part.SLOW && isEveryPartDue());
    }

    private boolean isEveryPartDue() {
        return EnumSet.allOf(Part.class).stream().allMatch(part -> part.isOptional() || parts.containsKey(part));
    }

    /// Returns the parts of which at least one long test runs.
    Set<Part> partsOfLongTests() {
        var found = EnumSet.noneOf(Part.class);
        for (SourceOfTests each : longTests()) {
            each.parts().stream().filter(part -> runs(each, part)).forEach(found::add);
        }
        return found;
    }
}
