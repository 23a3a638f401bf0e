package moldau.schema.backport;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The classes that take the place of the JDK's newer classes.
///
/// @param packageName `moldau.base.backport`, or its copy in the jars under Apache's names
record StandInTypes(String packageName) {
    /// A name without a package is one of our classes.
    private static final Map<String, String> TYPES = Map.ofEntries(
            Map.entry("java/lang/MatchException", "UnmatchedValue"),
            Map.entry("java/lang/runtime/SwitchBootstraps", "PatternSwitches"),
            Map.entry("java/lang/ScopedValue", "ScopedLocal"),
            Map.entry("java/lang/ScopedValue$Carrier", "ScopedLocal$Binding"),
            Map.entry("java/lang/ScopedValue$CallableOp", "ScopedLocal$Operation"),
            Map.entry("java/lang/Thread$Builder", "ThreadBuilder"),
            Map.entry("java/lang/Thread$Builder$OfPlatform", "ThreadBuilder"),
            Map.entry("java/lang/Thread$Builder$OfVirtual", "ThreadBuilder"),
            Map.entry("java/util/concurrent/Future$State", "FutureState"),
            Map.entry("java/util/SequencedCollection", "java/util/Collection"),
            Map.entry("java/util/SequencedSet", "java/util/Set"),
            Map.entry("java/util/SequencedMap", "java/util/Map"));
    private static final Pattern JDK_CLASS = Pattern.compile("java/[\\w/$]+");

    static boolean replaces(String type) {
        return TYPES.containsKey(type);
    }

    /// @param text a class name, a descriptor or a signature
    String inText(String text) {
        if (!text.contains("java/")) return text;
        return JDK_CLASS.matcher(text).replaceAll(found -> {
            String type = TYPES.getOrDefault(found.group(), found.group());
            return Matcher.quoteReplacement(type.contains("/") ? type : named(type));
        });
    }

    /// The full name, with slashes, of a class in the package.
    String named(String simpleName) {
        return packageName.replace('.', '/') + "/" + simpleName;
    }
}
