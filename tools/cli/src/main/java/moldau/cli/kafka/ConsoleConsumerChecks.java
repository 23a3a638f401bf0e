package moldau.cli.kafka;

import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import moldau.base.Digits;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;

/// What `kafka-console-consumer.sh` refuses before it connects to anything, in Kafka's order and words.
final class ConsoleConsumerChecks {
    private ConsoleConsumerChecks() {}

    /// @throws Failure if options contradict each other or `settings`
    static void check(Arguments given, Map<String, String> settings) {
        if (given.has("--topic") == given.has("--include")) {
            throw given.grammar().misused("Give either --topic or --include, but not both.");
        }
        if (given.has("--partition") && !given.has("--topic")) {
            throw given.grammar().misused("--partition needs --topic.");
        }
        if (given.has("--offset") && !given.has("--partition")) {
            throw given.grammar().misused("--offset needs --partition.");
        }
        offset(given);
        start(given, settings);
        groups(given, settings);
    }

    private static void offset(Arguments given) {
        String offset = given.get("--offset", "latest");
        boolean isWord = offset.equalsIgnoreCase("earliest") || offset.equalsIgnoreCase("latest");
        if (isWord || offset.matches(Digits.LONG)) return;
        throw given.grammar().misused("--offset must be earliest, latest or a non-negative number, not '" + offset
                + "'.");
    }

    private static void start(Arguments given, Map<String, String> settings) {
        String reset = settings.get("auto.offset.reset");
        if (reset == null || !given.has("--from-beginning") || reset.equals("earliest")) return;
        throw Failure.usage("--from-beginning contradicts auto.offset.reset=" + reset + ". Remove one of them.");
    }

    private static void groups(Arguments given, Map<String, String> settings) {
        var groups = new TreeSet<String>();
        if (given.has("--group")) groups.add(given.get("--group", ""));
        if (settings.containsKey("group.id")) groups.add(settings.get("group.id"));
        if (groups.size() > 1) {
            throw given.grammar().misused("--group and the consumer's settings name different groups: "
                    + groups.stream().map(each -> "'" + each + "'").collect(Collectors.joining(", ")));
        }
        if (!groups.isEmpty() && given.has("--partition")) {
            throw given.grammar().misused("--group and --partition cannot be used together.");
        }
    }
}
