package moldau.cli.race;

import java.util.List;
import java.util.stream.Stream;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;

/// What the command line says about the benchmark of the commands and the REST proxy.
///
/// @param records the number of narrow records in a round; other shapes have about as many bytes
record CommandOptions(List<CommandJob> jobs, List<ProxyJob> proxyJobs, List<SampleShape> shapes, int records) {
    private static final int RECORDS_MAX = 100_000_000;
    /// A record is in two files of input, in two topics and in up to four files of output.
    private static final long DISK_BYTES_PER_RECORD = 1500;

    static Grammar declare(Grammar grammar) {
        return grammar.value("--records", "count", "commands: the narrow records of a round (default: 5000000, or"
                        + " 500000 with --quick)")
                .value("--shape", "narrow|wide|nested", "commands: use only such records; can be repeated");
    }

    static Stream<String> ids() {
        return Stream.concat(Stream.of(CommandJob.values()).map(each -> each.id),
                Stream.of(ProxyJob.values()).map(each -> each.id));
    }

    static CommandOptions of(Arguments given) {
        List<String> only = given.all("--only");
        var options = new CommandOptions(
                Stream.of(CommandJob.values()).filter(each -> only.stream().anyMatch(each.id::startsWith)).toList(),
                Stream.of(ProxyJob.values()).filter(each -> only.stream().anyMatch(each.id::startsWith)).toList(),
                given.has("--shape") ? given.all("--shape").stream().distinct().map(id -> shape(given, id)).toList()
                        : List.of(SampleShape.values()),
                ClusterOptions.number(given, "--records", given.has("--quick") ? 500_000 : 5_000_000, RECORDS_MAX));
        for (String each : List.of("--records", "--shape")) {
            if (given.has(each) && !options.isWanted()) throw given.grammar().misused(each + " needs --only commands");
        }
        return options;
    }

    private static SampleShape shape(Arguments given, String id) {
        return Stream.of(SampleShape.values()).filter(each -> each.id().equals(id)).findAny().orElseThrow(
                () -> given.grammar().misused("--shape takes narrow, wide or nested, not '" + id + "'"));
    }

    boolean isWanted() {
        return !jobs.isEmpty() || !proxyJobs.isEmpty();
    }

    int records(SampleShape shape) {
        return Math.ceilDiv(records, shape.weight);
    }

    long diskBytes() {
        return isWanted() ? records * DISK_BYTES_PER_RECORD : 0;
    }
}
