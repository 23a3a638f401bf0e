package moldau.cli.race;

import java.util.List;
import java.util.Locale;

/// A report as one page that needs no other file: a plot for each line, with a dot for each round.
final class RacePage {
    private static final String HEAD = """
            <!doctype html>
            <html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
            <title>Moldau: the race</title>
            <style>
            :root { color-scheme: light dark; --ours: light-dark(#0b6bcb, #5aa9f5);
              --theirs: light-dark(#b9c0ca, #566070); --soft: light-dark(#5b6472, #9aa4b2); }
            body { font: 15px/1.45 system-ui, sans-serif; max-width: 62rem; margin: 2rem auto; padding: 0 1rem; }
            p, small { color: var(--soft); }
            h2 { margin: 2rem 0 .25rem; font-size: 1.15rem; }
            .line { display: grid; grid-template-columns: 3.5rem 18rem 1fr 12rem; gap: 0 1rem; align-items: center;
              padding: .5rem 0; border-top: 1px solid color-mix(in srgb, var(--theirs) 40%, transparent); }
            .ratio { font-size: 1.3rem; font-weight: 650; font-variant-numeric: tabular-nums; }
            .profile { grid-column: 2 / -1; }
            svg { width: 100%; height: 40px; overflow: visible; }
            .ours { fill: var(--ours); color: var(--ours); }
            .theirs { fill: var(--theirs); }
            circle { fill: Canvas; stroke: CanvasText; }
            line { stroke: var(--soft); stroke-dasharray: 2 3; }
            @media (max-width: 46rem) { .line { grid-template-columns: 3.5rem 1fr; } .line > * + * { grid-column: 2; } }
            </style>
            <h1>The race</h1>
            """;
    private static final int OUR_ROW = 3;
    private static final int THEIR_ROW = 23;
    private static final int BAR_HEIGHT = 14;

    private RacePage() {}

    static String of(RaceReport report) {
        var page = new StringBuilder(HEAD).append("<p>")
                .append(escaped(String.join(" ", report.method())).replaceAll("`([^`]*)`", "<code>$1</code>"))
                .append(" A bar is a median, and a dot is one round. The dashed line is half of the other system's"
                        + " figure.</p>\n");
        report.sections().forEach((section, lines) -> {
            page.append("<h2>").append(escaped(section)).append(" <small><span class=ours>")
                    .append(escaped(report.subject())).append("</span> beside ")
                    .append(escaped(lines.getFirst().peer())).append("</small></h2>\n");
            lines.forEach(each -> page.append(row(each)));
        });
        if (!report.leftOut().isEmpty()) page.append("<h2>Not raced</h2>\n");
        report.leftOut().forEach(each -> page.append("<p>").append(escaped(each)).append("</p>\n"));
        return page.append("</html>\n").toString();
    }

    private static String row(RaceLine line) {
        return """
                <div class=line><span class=ratio>%s</span><span>%s<br><small>%s</small></span>
                <svg aria-hidden=true>%s</svg><small><span class=ours>%s</span><br>%s</small>%s</div>
                """.formatted(line.ratioText(), escaped(line.name()), escaped(line.unit()), plot(line),
                RaceLine.figures(line.ours()), RaceLine.figures(line.theirs()),
                remark(line.profile()) + remark(line.note()));
    }

    private static String remark(String text) {
        return text.isEmpty() ? "" : "<small class=profile>" + escaped(text) + "</small>";
    }

    private static String plot(RaceLine line) {
        if (Double.isNaN(line.ratio())) return "";
        double percent = 100 / Math.max(line.ours().getLast(), line.theirs().getLast());
        String bars = bar("ours", OUR_ROW, line.ours(), percent) + bar("theirs", THEIR_ROW, line.theirs(), percent);
        if (line.unit().equals(RaceLine.RATE_UNIT)) return bars;
        double goal = RaceLine.median(line.theirs()) * RaceLine.GOAL * percent;
        return bars + String.format(Locale.ROOT, "<line x1=\"%.1f%%\" x2=\"%1$.1f%%\" y1=\"0\" y2=\"100%%\"/>", goal);
    }

    private static String bar(String side, int y, List<Double> figures, double percent) {
        var bar = new StringBuilder(String.format(Locale.ROOT,
                "<rect class=%s y=\"%d\" height=\"%d\" rx=\"2\" width=\"%.1f%%\"/>",
                side, y, BAR_HEIGHT, RaceLine.median(figures) * percent));
        for (double each : figures) {
            bar.append(String.format(Locale.ROOT, "<circle r=\"2.5\" cy=\"%d\" cx=\"%.1f%%\"/>",
                    y + BAR_HEIGHT / 2, each * percent));
        }
        return bar.toString();
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
