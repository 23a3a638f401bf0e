package moldau.cli.migrate;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Source code in which Moldau's class names replace Apache Kafka's, in imports and fully qualified names. Comments and
/// string literals are unchanged.
///
/// @param text the rewritten source
/// @param names how many names were changed
/// @param left the names that were kept because they have no counterpart
record Rewritten(String text, int names, List<Left> left) {
    /// A class or package name that was not rewritten.
    ///
    /// @param line its line number, counted from 1
    record Left(int line, String name) {}

    private static final Pattern NAME = Pattern.compile(
            "(?<![\\w.])org\\.apache\\.kafka(?:\\.(?!_\\b)[A-Za-z_]\\w*)+");
    private static final Pattern GROUP = Pattern.compile("\\s*\\.\\s*\\{([^}]*)\\}");
    private static final Pattern ALL = Pattern.compile("\\s*\\.\\s*(?:\\*|_\\b)");
    private static final Pattern DECLARES = Pattern.compile("\\bpackage\\s+$");
    private static final Pattern PARTITION = Pattern.compile("\\bTopicPartition\\b");

    static Rewritten of(String source) {
        if (!source.contains(Counterparts.APACHES)) return new Rewritten(source, 0, List.of());
        return new Rewriting(source).run();
    }

    /// The state of rewriting one source file.
    private static final class Rewriting {
        private final String source;
        private final String code;
        private final StringBuilder out = new StringBuilder();
        private final List<Left> left = new ArrayList<>();
        private int done;
        private int names;

        Rewriting(String source) {
            this.source = source;
            this.code = SourceText.codeOf(source);
        }

        Rewritten run() {
            Matcher found = NAME.matcher(code);
            while (found.find()) {
                String before = code.substring(Math.max(0, found.start() - 40), found.start());
                if (found.start() >= done && !DECLARES.matcher(before).find()) name(found.start(), found.group());
            }
            return new Rewritten(out.append(source, done, source.length()).toString(), names, left);
        }

        private void name(int start, String name) {
            int end = start + name.length();
            Matcher group = GROUP.matcher(code).region(end, code.length());
            Matcher all = ALL.matcher(code).region(end, code.length());
            if (classEnd(name) > 0) {
                ofClass(start, name);
            } else if (group.lookingAt()) {
                group(start, name, group.start(1), group.end());
            } else if (all.lookingAt()) {
                all(start, name, all.end());
            } else {
                stays(start, name);
            }
        }

        /// Returns the end index of the first capitalized segment, which is the top-level class; 0 for a package name.
        private static int classEnd(String name) {
            int from = 0;
            while (from < name.length()) {
                int dot = name.indexOf('.', from);
                int end = dot < 0 ? name.length() : dot;
                if (Character.isUpperCase(name.charAt(from))) return end;
                from = end + 1;
            }
            return 0;
        }

        private void ofClass(int start, String name) {
            int end = classEnd(name);
            String ours = Counterparts.ofClass(name.substring(0, end));
            if (ours == null) stays(start, name);
            else put(start, start + end, ours, 1);
        }

        /// Rewrites a Scala import such as `a.b.{One, Two => Other}`. A class that ends up in a different package gets
        /// its own import clause on the same line.
        private void group(int start, String name, int inside, int end) {
            String ours = Counterparts.ofPackage(name);
            if (ours == null) {
                stays(start, name);
                return;
            }
            var kept = new ArrayList<String>();
            var moved = new ArrayList<String>();
            for (String each : code.substring(inside, end - 1).split(",")) {
                String selector = each.strip();
                if (selector.isEmpty()) continue;
                String simple = selector.split("\\W", 2)[0];
                String counterpart = simple.equals("_") || selector.equals("*") ? ours + "." + simple
                        : Counterparts.ofClass(name + "." + simple);
                if (counterpart == null) {
                    left.add(new Left(line(start), name + "." + simple));
                    moved.add(imported(name, simple, selector));
                } else if (counterpart.equals(ours + "." + simple)) {
                    kept.add(selector);
                } else {
                    moved.add(imported(counterpart.substring(0, counterpart.lastIndexOf('.')), simple, selector));
                }
            }
            if (moved.isEmpty()) {
                put(start, start + name.length(), ours, kept.size());
                return;
            }
            if (!kept.isEmpty()) moved.addFirst(ours + ".{" + String.join(", ", kept) + "}");
            put(start, end, String.join(", ", moved), kept.size());
        }

        private static String imported(String from, String simple, String selector) {
            return from + "." + (selector.equals(simple) ? simple : "{" + selector + "}");
        }

        /// Rewrites a wildcard import. `TopicPartition` is in a different package in Moldau, so it gets an extra
        /// import.
        private void all(int start, String name, int end) {
            String ours = Counterparts.ofPackage(name);
            if (ours == null) {
                stays(start, name + ".*");
                return;
            }
            put(start, start + name.length(), ours, 1);
            if (!name.equals("org.apache.kafka.common") || !PARTITION.matcher(code).find()) return;
            int lineEnd = source.indexOf('\n', end);
            int stop = code.startsWith(";", end) ? end + 1 : end;
            String newline = lineEnd > 0 && source.charAt(lineEnd - 1) == '\r' ? "\r\n" : "\n";
            put(stop, stop, newline + "import moldau.client.TopicPartition" + (stop > end ? ";" : ""), 0);
        }

        private void stays(int start, String name) {
            left.add(new Left(line(start), name));
        }

        private void put(int start, int end, String text, int count) {
            out.append(source, done, start).append(text);
            done = end;
            names += count;
        }

        private int line(int at) {
            int line = 1;
            for (int i = 0; i < at; i++) if (source.charAt(i) == '\n') line++;
            return line;
        }
    }
}
