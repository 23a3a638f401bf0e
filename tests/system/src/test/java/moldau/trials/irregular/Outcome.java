package moldau.trials.irregular;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.Errors;

/// What a broker did with a request.
///
/// @param errors the names of all error codes in the answer, or what happened in place of an answer
/// @param text of the answer, as Apache Kafka's classes print it
record Outcome(Set<String> errors, String text) {
    static final Outcome CLOSED = new Outcome(Set.of("CLOSED"), "");
    static final Outcome SILENT = new Outcome(Set.of("SILENT"), "");

    private static final Pattern ERROR = Pattern.compile("(?:[eE]rrorCode|\\berror)=(-?\\d+)");

    static Outcome of(String text) {
        var errors = new TreeSet<String>();
        ERROR.matcher(text).results().forEach(it -> errors.add(Errors.forCode(Short.parseShort(it.group(1))).name()));
        errors.remove(Errors.NONE.name());
        return new Outcome(errors, text);
    }

    /// Whether the broker could not cope: it said nothing of use, and no client can rely on that.
    boolean isFailure() {
        return equals(CLOSED) || equals(SILENT) || errors.contains(Errors.UNKNOWN_SERVER_ERROR.name());
    }

    /// The first value of a field with this name.
    String field(String name) {
        Matcher found = Pattern.compile("\\b" + name + "='?([^',)]*)").matcher(text);
        if (!found.find()) throw new AssertionError("no " + name + " in " + text);
        return found.group(1);
    }

    @Override
    public String toString() {
        return errors.isEmpty() ? "OK" : String.join("+", errors);
    }
}
