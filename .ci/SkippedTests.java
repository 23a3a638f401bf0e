import java.nio.file.Path;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/// Prints a line with the name and the reason of each skipped test in the Surefire reports that the arguments name.
void main(String[] reports) throws Exception {
    var parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
    for (String report : reports) {
        NodeList skips = parser.parse(Path.of(report).toFile()).getElementsByTagName("skipped");
        for (int i = 0; i < skips.getLength(); i++) {
            var skip = (Element) skips.item(i);
            var test = (Element) skip.getParentNode();
            String name = test.getAttribute("name");
            IO.println("skipped " + test.getAttribute("classname") + (name.isEmpty() ? "" : "#" + name) + ": "
                    + reason(skip));
        }
    }
}

/// A disabled test has its reason in an attribute. A failed assumption has it at the top of a stack trace.
String reason(Element skip) {
    String text = skip.hasAttribute("message") ? skip.getAttribute("message") : skip.getTextContent();
    return text.strip().lines().findFirst().orElse("no reason was given")
            .replaceFirst("^org\\.opentest4j\\.\\w+: ", "").replaceFirst("^Assumption failed: ", "");
}
