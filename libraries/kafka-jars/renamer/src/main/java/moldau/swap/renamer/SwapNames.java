package moldau.swap.renamer;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What a class of ours is called in the jars that stand in for Apache's. What programs see gets Apache's name. All
/// else moves under `moldau.swap`, so that our ordinary jars can be on the same class path.
public final class SwapNames {
    /// Matches one of our class names, with dots or slashes, or a package prefix at the end of the text. It does not
    /// match settings such as `moldau.streams.assignor`.
    private static final Pattern OURS = Pattern.compile(
            "moldau([./])(?:base|wire|client|streams)\\1(?:[a-z][a-z0-9]*\\1)*(?:[A-Z]\\w*|package-info|$)");

    /// Below the root of the repository. The renamer runs only in the build, and reads the table from the sources.
    private static final String TABLE = "libraries/client/src/main/resources/META-INF/moldau/apache-names.properties";
    private static final Properties APACHE_NAMES = readTable();

    private SwapNames() {}

    /// The text with every name of ours in it changed: a path, a descriptor, a signature or a sentence.
    public static String in(String text) {
        if (!text.contains("moldau")) return text;
        return OURS.matcher(text).replaceAll(found -> Matcher.quoteReplacement(
                of(found.group().replace('/', '.')).replace(".", found.group(1))));
    }

    private static String of(String name) {
        // The name itself, and then its packages from the innermost outwards.
        for (int end = name.length(); end > 0; end = name.lastIndexOf('.', end - 2) + 1) {
            String apache = APACHE_NAMES.getProperty(name.substring(0, end));
            if (apache == null) continue;
            if (apache.isEmpty()) break;
            return apache + name.substring(end);
        }
        return "moldau.swap." + name.substring("moldau.".length());
    }

    private static Properties readTable() {
        Path root = Path.of("").toAbsolutePath();
        while (root != null && !Files.exists(root.resolve(TABLE))) root = root.getParent();
        if (root == null) throw new IllegalStateException("Run the renamer inside the repository: it needs " + TABLE);
        var table = new Properties();
        try (Reader in = Files.newBufferedReader(root.resolve(TABLE))) {
            table.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return table;
    }
}
