package moldau.balance;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.MoveReason;
import moldau.balance.plan.PlannedMove;
import moldau.client.TopicPartition;

/// A move that has ended, and the text in which the cluster stores it. Commas separate the moves, the oldest first:
///
/// ```text
///   time:topic:partition:from:to:reason:who:outcome[:broker:directory]
///   1767225600000:orders:3:1.2:4.2:8:balancer:done
/// ```
///
/// @param atMs when the balancer saw the end, by the wall clock
/// @param move its size is not stored
/// @param isOfOperator whether a command, the console or another tool has started the move
public record PastMove(long atMs, PlannedMove move, boolean isOfOperator, Outcome outcome)
        implements Comparable<PastMove> {

    private static final String IDS = "(\\d{1,9}(?:\\.\\d{1,9}){0,999})";
    private static final Pattern TEXT = Pattern.compile("(\\d{1,15}):([\\w.-]+):(\\d{1,9}):" + IDS + ":" + IDS
            + ":(\\d{1,2}):(balancer|operator):(done|failed|cancelled)(?::(\\d{1,9}):([\\w.*+%-]+))?");
    private static final Comparator<PastMove> ORDER = Comparator.comparingLong(PastMove::atMs)
            .thenComparing(each -> each.move.partition()).thenComparing(PastMove::outcome);

    public enum Outcome {
        DONE, FAILED, CANCELLED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Returns the moves of a stored history, the oldest first. What this release cannot read is left out.
    ///
    /// @param text null if nothing is stored
    public static List<PastMove> parseAll(String text) {
        var moves = new ArrayList<PastMove>();
        for (String each : text == null ? new String[0] : text.split(",")) {
            if (parse(each) instanceof PastMove it) moves.add(it);
        }
        moves.sort(null);
        return moves;
    }

    private static PastMove parse(String text) {
        Matcher it = TEXT.matcher(text);
        if (!it.matches() || !(MoveReason.of(Integer.parseInt(it.group(6))) instanceof MoveReason reason)) return null;
        try {
            var inside = it.group(9) == null ? null : new PlannedMove.Inside(Integer.parseInt(it.group(9)),
                    URLDecoder.decode(it.group(10), StandardCharsets.UTF_8));
            var move = new PlannedMove(new TopicPartition(it.group(2), Integer.parseInt(it.group(3))),
                    ids(it.group(4)), ids(it.group(5)), reason, ClusterLayout.UNKNOWN, inside);
            return new PastMove(Long.parseLong(it.group(1)), move, it.group(7).equals("operator"),
                    Outcome.valueOf(it.group(8).toUpperCase(Locale.ROOT)));
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private static List<Integer> ids(String text) {
        return Arrays.stream(text.split("\\.")).map(Integer::valueOf).toList();
    }

    String text() {
        String text = atMs + ":" + move.partition().topic() + ":" + move.partition().partition() + ":"
                + text(move.from()) + ":" + text(move.to()) + ":" + move.reason().code() + ":" + who() + ":"
                + outcome.word();
        return move.inside() == null ? text : text + ":" + move.inside().broker() + ":"
                + URLEncoder.encode(move.inside().directory(), StandardCharsets.UTF_8);
    }

    private static String text(List<Integer> brokers) {
        return brokers.stream().map(String::valueOf).collect(Collectors.joining("."));
    }

    public String who() {
        return isOfOperator ? "operator" : "balancer";
    }

    @Override
    public int compareTo(PastMove other) {
        return ORDER.compare(this, other);
    }
}
