package moldau.http;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Joins a JavaScript module and all that it imports into one script. A browser spends more on fetching two dozen
/// modules from its own cache than on running them, and learns of each level of imports only from the one before.
///
/// Each module becomes a function that runs when it is first imported. This knows only the forms that our pages use,
/// at the start of a line: `import { a, b } from './file.js';`, `import './file.js';`, and `export` before one `const`,
/// `function` or `class`. `import('./file.js')` may stand anywhere. Other forms and cycles are refused.
final class ScriptBundle {
    private static final String FILE = "'\\./([a-z0-9-]+\\.js)'";
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:(\\{[\\w$,\\s]*}) from )?" + FILE + ";");
    private static final Pattern LATER_IMPORT = Pattern.compile("\\bimport\\(" + FILE + "\\)");
    private static final Pattern EXPORT =
            Pattern.compile("(?m)^export ((?:const|class|(?:async )?function\\*?) ([\\w$]+))");
    private static final Pattern UNKNOWN_FORM = Pattern.compile("(?m)^(?:import|export)\\b.*|\\bimport[(.].*");
    private static final String LOADER = """
            const moduleResults = {};
            const importModule = (name) => (moduleResults[name] ??= moduleFunctions[name]());
            """;

    private final UnaryOperator<String> sources;
    private final Map<String, String> functions = new LinkedHashMap<>();
    /// The chain of imports that leads to the module being added, for detecting cycles.
    private final Set<String> importers = new LinkedHashSet<>();
    private final List<String> importedLater = new ArrayList<>();

    private ScriptBundle(UnaryOperator<String> sources) {
        this.sources = sources;
    }

    /// @param sources gives the text of a module by its file's name, or null
    static String of(String entry, UnaryOperator<String> sources) {
        var bundle = new ScriptBundle(sources);
        bundle.add(entry);
        while (!bundle.importedLater.isEmpty()) bundle.add(bundle.importedLater.removeLast());
        return "const moduleFunctions = {\n" + String.join("", bundle.functions.values()) + "};\n" + LOADER
                + "await importModule('" + entry + "');\n";
    }

    private void add(String name) {
        if (functions.containsKey(name)) return;
        if (!importers.add(name)) throw new IllegalStateException(name + " is in a cycle of imports: " + importers);
        String source = sources.apply(name);
        if (source == null) throw new IllegalStateException("a module is missing: " + importers);
        source = IMPORT.matcher(source).replaceAll(each -> {
            add(each.group(2));
            String names = each.group(1) == null ? "" : "const " + each.group(1).replace(" as ", ": ") + " = ";
            return Matcher.quoteReplacement(names) + "await importModule('$2');";
        });
        source = LATER_IMPORT.matcher(source).replaceAll(each -> {
            importedLater.add(each.group(1));
            return "importModule('$1')";
        });
        var exported = new ArrayList<String>();
        source = EXPORT.matcher(source).replaceAll(each -> {
            exported.add(each.group(2));
            return "$1";
        });
        Matcher unknown = UNKNOWN_FORM.matcher(source);
        if (unknown.find()) throw new IllegalStateException(name + " cannot be bundled: " + unknown.group());
        functions.put(name, "async '" + name + "'() {\n" + source + "\nreturn { " + String.join(", ", exported)
                + " };\n},\n");
        importers.remove(name);
    }
}
