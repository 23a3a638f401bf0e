import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/// Maven's local repository, which knows each bundled jar by its bytes, and its license by its POM.
final class LocalRepository {
    private final Path root;
    private final Map<Long, List<Path>> jarsBySize = new HashMap<>();

    LocalRepository(Path root) throws IOException {
        this.root = root;
        try (Stream<Path> files = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
            for (Path jar : files.filter(each -> each.toString().endsWith(".jar")).sorted().toList()) {
                jarsBySize.computeIfAbsent(Files.size(jar), _ -> new ArrayList<>()).add(jar);
            }
        }
    }

    /// @param installed where the jar lies in the installation
    Component describe(Path jar, Path installed) throws IOException {
        Path directory = root.relativize(original(jar).getParent());
        String version = directory.getFileName().toString();
        String name = directory.getParent().getFileName().toString();
        String group = directory.getParent().getParent().toString().replace('/', '.');
        List<Element> poms = withParents(group, name, version);
        List<Component.License> licenses = inherited(poms, "licenses", "license").stream()
                .map(each -> new Component.License(text(each, "name"), text(each, "url"))).toList();
        if (licenses.isEmpty()) throw new IllegalArgumentException(group + ":" + name + " names no license");
        String source = Stream.concat(inherited(poms, "scm", "url").stream(), inherited(poms, "url").stream())
                .map(each -> each.getTextContent().strip())
                .filter(each -> each.startsWith("http") && !each.contains("${")).findFirst().orElse("");
        return new Component(installed, group, name, version, licenses, source);
    }

    private Path original(Path jar) throws IOException {
        for (Path each : jarsBySize.getOrDefault(Files.size(jar), List.of())) {
            if (Files.mismatch(each, jar) < 0) return each;
        }
        throw new IllegalArgumentException(jar + " is not in " + root + ", so its license is unknown");
    }

    private List<Element> withParents(String group, String name, String version) throws IOException {
        Path file = root.resolve(group.replace('.', '/'), name, version, name + "-" + version + ".pom");
        Element pom;
        try {
            var parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
            pom = parser.parse(file.toFile()).getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(file + " cannot be read", e);
        }
        List<Element> poms = new ArrayList<>(List.of(pom));
        for (Element parent : below(pom, "parent")) {
            poms.addAll(withParents(text(parent, "groupId"), text(parent, "artifactId"), text(parent, "version")));
        }
        return poms;
    }

    /// @return the elements at this path in the first POM that has any
    private static List<Element> inherited(List<Element> poms, String... path) {
        return poms.stream().map(pom -> below(pom, path)).filter(each -> !each.isEmpty()).findFirst().orElse(List.of());
    }

    private static String text(Element parent, String name) {
        List<Element> found = below(parent, name);
        return found.isEmpty() ? "" : found.getFirst().getTextContent().strip().replaceAll("\\s+", " ");
    }

    private static List<Element> below(Element start, String... path) {
        List<Element> level = List.of(start);
        for (String name : path) {
            List<Element> next = new ArrayList<>();
            for (Element parent : level) {
                for (Node child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
                    if (child instanceof Element element && element.getTagName().equals(name)) next.add(element);
                }
            }
            level = next;
        }
        return level;
    }
}
