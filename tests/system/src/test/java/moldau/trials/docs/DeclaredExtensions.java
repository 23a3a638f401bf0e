package moldau.trials.docs;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.module.ModuleDescriptor.Version;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// The declaration of what Moldau adds to Kafka's formats. The first lines of [#FILE] explain its fields.
///
/// @param others names in the code that only look like extensions
record DeclaredExtensions(String introduction, List<Section> sections, List<String> others) {
    static final String FILE = "tests/compatibility/extensions.yaml";
    private static final Set<String> FIELDS = Set.of("names", "code", "since", "purpose", "apache", "mark");

    record Section(String title, String text, boolean isScanned, List<Entry> entries) {}

    /// @param mark null if the state is not essential
    record Entry(List<String> names, List<String> code, Version since, String purpose, String apache, String mark) {
        /// The texts by which the code can name this: the parts between a name's placeholders and slashes.
        static List<String> spellings(String name) {
            return Stream.of(name.split("<[^>]*>|/")).filter(each -> each.length() > 1).toList();
        }
    }

    static DeclaredExtensions read() {
        var root = (Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromString(Page.of(FILE).text());
        return new DeclaredExtensions(required(root, "introduction"),
                maps(root, "sections").map(DeclaredExtensions::section).toList(), texts(root, "others"));
    }

    List<Entry> entries() {
        return sections.stream().flatMap(each -> each.entries.stream()).toList();
    }

    /// Everything that [ExtensionsInCode] may find.
    Set<String> allowed() {
        var allowed = new HashSet<>(others);
        for (Entry each : entries()) {
            allowed.addAll(each.code);
            each.names.forEach(name -> allowed.addAll(Entry.spellings(name)));
        }
        return allowed;
    }

    private static Section section(Map<?, ?> section) {
        return new Section(required(section, "title"), required(section, "text"),
                !Boolean.FALSE.equals(section.get("scanned")),
                maps(section, "entries").map(DeclaredExtensions::entry).toList());
    }

    private static Entry entry(Map<?, ?> entry) {
        assertTrue(FIELDS.containsAll(entry.keySet()), () -> FILE + " has an unknown field in " + entry);
        required(entry, "names");
        return new Entry(texts(entry, "names"), texts(entry, "code"), Version.parse(required(entry, "since")),
                required(entry, "purpose"), required(entry, "apache"), (String) entry.get("mark"));
    }

    private static String required(Map<?, ?> map, String field) {
        assertNotNull(map.get(field), () -> FILE + " lacks '" + field + "' in " + map);
        return map.get(field).toString();
    }

    private static List<String> texts(Map<?, ?> map, String field) {
        return map.containsKey(field) ? ((List<?>) map.get(field)).stream().map(Object::toString).toList() : List.of();
    }

    private static Stream<Map<?, ?>> maps(Map<?, ?> map, String field) {
        return ((List<?>) map.get(field)).stream().map(each -> (Map<?, ?>) each);
    }
}
