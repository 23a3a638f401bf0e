package moldau.cli.kafka;

import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import moldau.cli.options.Arguments;
import moldau.cli.terminal.Failure;

/// What `kafka-console-consumer.sh` refuses before it connects to anything, in Kafka's order and words.
final class ConsoleConsumerChecks {
    private ConsoleConsumerChecks() {}

    /// @throws Failure if options contradict each other or `settings`
    static void check(Arguments given, Map<String, String> settings) {
        if (given.has("--topic") == given.has("--include")) {
            throw given.grammar().misused("Exactly one of the following arguments is required: [topic], [include]");
        }
        if (given.has("--partition") && !given.has("--topic")) {
            throw given.grammar().misused("The topic is required when partition is specified.");
        }
        if (given.has("--offset") && !given.has("--partition")) {
            throw given.grammar().misused("The partition is required when offset is specified.");
        }
        offset(given);
        start(given, settings);
        groups(given, settings);
    }

    private static void offset(Arguments given) {
        String offset = given.get("--offset", "latest");
        boolean isWord = offset.equalsIgnoreCase("earliest") || offset.equalsIgnoreCase("latest");
        if (isWord || offset.matches("\\d{1,18}")) return;
        throw given.grammar().misused("The provided offset value '" + offset
                + "' is incorrect. Valid values are 'earliest', 'latest', or a non-negative long.");
    }

    private static void start(Arguments given, Map<String, String> settings) {
        String reset = settings.get("auto.offset.reset");
        if (reset == null || !given.has("--from-beginning") || reset.equals("earliest")) return;
        throw Failure.usage("Can't simultaneously specify --from-beginning and 'auto.offset.reset=" + reset
                + "', please remove one option");
    }

    private static void groups(Arguments given, Map<String, String> settings) {
        var groups = new TreeSet<String>();
        if (given.has("--group")) groups.add(given.get("--group", ""));
        if (settings.containsKey("group.id")) groups.add(settings.get("group.id"));
        if (groups.size() > 1) {
            throw given.grammar().misused("The group ids provided in different places (directly using '--group', via "
                    + "'--consumer-property', or via '--consumer.config') do not match. Detected group ids: "
                    + groups.stream().map(each -> "'" + each + "'").collect(Collectors.joining(", ")));
        }
        if (!groups.isEmpty() && given.has("--partition")) {
            throw given.grammar().misused("Options group and partition cannot be specified together.");
        }
    }
}
