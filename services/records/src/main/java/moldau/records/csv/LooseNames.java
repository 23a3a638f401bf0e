package moldau.records.csv;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Names of columns or fields, which people spell in several ways.
final class LooseNames {
    private final Set<String> exact;
    private final Map<String, String> byLetters = new HashMap<>();

    LooseNames(Collection<String> names) {
        exact = new HashSet<>(names);
        for (String each : names) byLetters.putIfAbsent(letters(each), each);
    }

    /// The name itself, or else the first that differs from it only in letter case, spaces, underscores or hyphens.
    ///
    /// @return null if there is neither
    String find(String name) {
        return exact.contains(name) ? name : byLetters.get(letters(name));
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replace(" ", "").replace("_", "").replace("-", "");
    }
}
