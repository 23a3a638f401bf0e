package moldau.base.metrics;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Readings as text for Prometheus, format 0.0.4. Names are what the usual rules of its JMX exporter make of
/// Apache Kafka's MBeans, so that dashboards made for those work:
///
/// ```text
///   kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec,topic=t
///     kafka_server_brokertopicmetrics_bytesin_total{topic="t"} 120
///   kafka.network:type=RequestMetrics,name=TotalTimeMs,request=Produce
///     kafka_network_requestmetrics_totaltimems{request="Produce",quantile="0.99"} 2.5
///     kafka_network_requestmetrics_totaltimems_count{request="Produce"} 7
/// ```
public final class Exposition {
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private static final String[] QUANTILES = {"0.50", "0.75", "0.95", "0.98", "0.99", "0.999"};
    private static final String PER_SECOND = "persec";
    private static final String PERCENT = "percent";
    /// Metric types whose hyphens are dropped from the name, as Strimzi's dashboards expect.
    private static final Set<String> ONE_WORD =
            Set.of("raft-metrics", "raft-channel-metrics", "broker-metadata-metrics");

    private static final int PIECE_CHARS = 1 << 15;

    private final OutputStream sink;
    private final Recent recent;
    private final long nowNanos;
    private final StringBuilder out = new StringBuilder(1 << 16);

    /// The metric of the latest call of [#sample], and its name.
    private Metric current;
    private String currentName;

    /// Labels that are escaped once, for all the values that have them.
    public static final class Labels {
        private final String text;

        /// @param tags alternating names and values, of at least one label
        public Labels(String... tags) {
            var all = new StringBuilder(64);
            for (int i = 0; i < tags.length; i += 2) label(all, i == 0 ? '{' : ',', word(tags[i], false), tags[i + 1]);
            text = all.toString();
        }
    }

    /// Writes to `sink` piece by piece, so that no page is ever in memory as a whole. Call [#flush] at the end.
    ///
    /// @param recent kept from one page to the next
    public Exposition(OutputStream sink, Recent recent, long nowNanos) {
        this.sink = sink;
        this.recent = recent;
        this.nowNanos = nowNanos;
    }

    /// @param recent kept from one call to the next
    public static String text(Readings readings, Recent recent, long nowNanos) {
        var bytes = new ByteArrayOutputStream();
        try {
            var page = new Exposition(bytes, recent, nowNanos);
            page.write(readings);
            page.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    public void write(Readings readings) throws IOException {
        for (var each : readings.all().entrySet()) family(each.getKey(), each.getValue());
    }

    /// Writes one value of a gauge. All values of a metric must follow each other.
    ///
    /// @param tags alternating names and values
    public void sample(Metric metric, double value, String... tags) throws IOException {
        begin(metric);
        sample(currentName, Arrays.asList(tags), null, value);
        if (out.length() >= PIECE_CHARS) flush();
    }

    /// As [#sample], with the label `partition` after the others.
    public void sampleOfPartition(Metric metric, double value, Labels labels, int partition) throws IOException {
        begin(metric);
        out.append(currentName).append(labels.text).append(",partition=\"").append(partition).append("\"} ");
        number(value);
        out.append('\n');
        if (out.length() >= PIECE_CHARS) flush();
    }

    /// Declares a metric, whether or not values follow.
    public void begin(Metric metric) throws IOException {
        if (metric == current) return;
        current = metric;
        currentName = name(metric);
        family(metric, currentName, Map.of());
    }

    public void flush() throws IOException {
        sink.write(out.toString().getBytes(StandardCharsets.UTF_8));
        out.setLength(0);
    }

    /// The name of a metric, without what a summary adds for its count and sum.
    static String name(Metric metric) {
        String name = metric.name().toLowerCase(Locale.ROOT);
        int end = metric.kind() == Metric.Kind.METER ? name.indexOf(PER_SECOND) : -1;
        String ending = metric.kind() != Metric.Kind.METER ? "" : end < 0 ? "_count" : "_total";
        // Strimzi's rules tell this attribute from the one of the same name that counts by TLS cipher.
        if (metric.type().equals("socket-server-metrics") && name.equals("connections")) ending = "_software";
        String type = ONE_WORD.contains(metric.type()) ? metric.type().replace("-", "") : metric.type();
        String whole = metric.domain() + "_" + (type.isEmpty() ? "" : type + "_")
                + (end < 0 ? name : name.substring(0, end)) + ending;
        return word(whole.toLowerCase(Locale.ROOT), true);
    }

    private void family(Metric metric, Map<List<String>, Reading> readings) throws IOException {
        String name = name(metric);
        family(metric, name, readings);
        // Strimzi's exporter rules put an underscore before "percent", so export that name too.
        if (metric.kind() == Metric.Kind.GAUGE && name.endsWith(PERCENT) && !name.endsWith("_" + PERCENT)) {
            family(metric, name.substring(0, name.length() - PERCENT.length()) + "_" + PERCENT, readings);
        }
    }

    private void family(Metric metric, String name, Map<List<String>, Reading> readings) throws IOException {
        out.append("# HELP ").append(name).append(' ').append(escaped(metric.help(), false)).append('\n');
        out.append("# TYPE ").append(name).append(' ').append(switch (metric.kind()) {
            case GAUGE, ATTRIBUTE -> "gauge";
            case METER, TOTAL -> "counter";
            case HISTOGRAM, TIMES, TIMER -> "summary";
        }).append('\n');
        for (var each : readings.entrySet()) {
            List<String> tags = each.getKey();
            switch (each.getValue()) {
                case Reading.Value(double value) -> sample(name, tags, null, value);
                case Reading.Count(long count) -> sample(name, tags, null, count);
                case Reading.Text(String text) -> {
                    var with = new ArrayList<>(tags);
                    with.addAll(List.of(metric.name(), text));
                    sample(name, with, null, 1);
                }
                case Reading.Values(HistogramSnapshot spread) -> summary(metric, name, tags, spread);
            }
            if (out.length() >= PIECE_CHARS) flush();
        }
    }

    private void summary(Metric metric, String name, List<String> tags, HistogramSnapshot all) {
        HistogramSnapshot now = recent.of(metric, tags, all, nowNanos);
        double unit = metric.kind().unit();
        for (String each : QUANTILES) {
            double value = now.count() == 0 ? Double.NaN : now.quantile(Double.parseDouble(each)) / unit;
            sample(name, tags, each, value);
        }
        sample(name + "_sum", tags, null, all.sum() / unit);
        sample(name + "_count", tags, null, all.count());
    }

    private void sample(String name, List<String> tags, String quantile, double value) {
        out.append(name);
        char before = '{';
        for (int i = 0; i < tags.size(); i += 2) {
            label(out, before, word(tags.get(i), false), tags.get(i + 1));
            before = ',';
        }
        if (quantile != null) {
            label(out, before, "quantile", quantile);
            before = ',';
        }
        if (before == ',') out.append('}');
        out.append(' ');
        number(value);
        out.append('\n');
    }

    private static void label(StringBuilder to, char before, String name, String value) {
        to.append(before).append(name).append("=\"").append(escaped(value, true)).append('"');
    }

    private void number(double value) {
        if (value == Math.rint(value) && Math.abs(value) < 1L << 53) out.append((long) value);
        else if (Double.isInfinite(value)) out.append(value > 0 ? "+Inf" : "-Inf");
        else out.append(value);
    }

    /// Makes a valid Prometheus name or label, by replacing each run of other characters than letters and digits with
    /// one underscore. A metric name may keep colons.
    private static String word(String text, boolean isName) {
        if (isWord(text)) return text;
        var word = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean isDigit = c >= '0' && c <= '9';
            boolean isFine = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || isDigit || isName && c == ':';
            if (isDigit && word.isEmpty()) word.append('_');
            if (isFine) word.append(c);
            else if (word.isEmpty() || word.charAt(word.length() - 1) != '_') word.append('_');
        }
        return word.toString();
    }

    /// Whether the text is already a valid Prometheus name, as nearly all are.
    private static boolean isWord(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean isLetter = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z';
            if (!isLetter && (i == 0 || c != '_' && (c < '0' || c > '9'))) return false;
        }
        return true;
    }

    private static String escaped(String text, boolean isLabel) {
        if (text.indexOf('\\') < 0 && text.indexOf('\n') < 0 && text.indexOf('"') < 0) return text;
        String escaped = text.replace("\\", "\\\\").replace("\n", "\\n");
        return isLabel ? escaped.replace("\"", "\\\"") : escaped;
    }
}
