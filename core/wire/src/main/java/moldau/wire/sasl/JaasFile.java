package moldau.wire.sasl;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the JAAS file named by `-Djava.security.auth.login.config`, which applies if `sasl.jaas.config` is not set.
/// Users of Apache Kafka's scripts pass that property in `KAFKA_OPTS`.
public final class JaasFile {
    private static final String PROPERTY = "java.security.auth.login.config";
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([^{}]+)}");

    private JaasFile() {}

    /// The entry of a module in the first of `sections` that is there.
    ///
    /// @param files gives the bytes of a file
    /// @param module without its package
    /// @return null if there is none
    /// @throws IllegalArgumentException if the file cannot be understood
    public static Jaas.Entry find(Function<String, byte[]> files, List<String> sections, String module) {
        return unexpanded(files, sections).stream().filter(entry -> entry.moduleName().equals(module)).findFirst()
                .map(JaasFile::expanded).orElse(null);
    }

    /// All entries of the first of `sections` that is there.
    ///
    /// @throws IllegalArgumentException if the file cannot be understood
    public static List<Jaas.Entry> section(Function<String, byte[]> files, List<String> sections) {
        return unexpanded(files, sections).stream().map(JaasFile::expanded).toList();
    }

    private static List<Jaas.Entry> unexpanded(Function<String, byte[]> files, List<String> sections) {
        String file = System.getProperty(PROPERTY, "");
        if (file.isEmpty()) return List.of();
        Map<String, List<Jaas.Entry>> found = Jaas.sections(ScramText.text(files.apply(file)));
        return sections.stream().filter(found::containsKey).findFirst().map(found::get).orElse(List.of());
    }

    /// As for the JDK, `${name}` in a value of the file is a system property, and `${/}` the separator of paths.
    private static Jaas.Entry expanded(Jaas.Entry entry) {
        var options = new LinkedHashMap<>(entry.options());
        options.replaceAll((option, value) -> REFERENCE.matcher(value).replaceAll(found -> {
            String text = System.getProperty(found.group(1).equals("/") ? "file.separator" : found.group(1));
            if (text != null) return Matcher.quoteReplacement(text);
            throw new IllegalArgumentException("the option " + option + " of " + entry.moduleName()
                    + " in the JAAS file refers to a system property that is not set");
        }));
        return new Jaas.Entry(entry.module(), options);
    }
}
