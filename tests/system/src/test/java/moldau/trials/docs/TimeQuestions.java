package moldau.trials.docs;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Makes queries from the operators, functions and aggregates that PostgreSQL and DuckDB both have for times and
/// numbers. They ask a [TimesTable], whose row is called `after`.
final class TimeQuestions {
    /// In a form, `{date}` stands for an expression of that type. `A<>B` is PostgreSQL's spelling and DuckDB's.
    private static final Map<String, List<String>> FORMS = Map.of(
            "date", List.of("({date} + ({days})::int)", "(({days})::int + {date})", "({date} - ({days})::int)",
                    "({stamp})::date", "coalesce({date}, {date})", "greatest({date}, {date})",
                    "least({date}, '2026-02-10')",
                    "nullif({date}, {date})", "case when {test} then {date} else {date} end"),
            "stamp", List.of("({stamp} + {span})", "({stamp} - {span})", "({date} + {span})", "({date} + {clock})",
                    "date_trunc('month', {stamp})", "date_trunc('week', {date})", "date_trunc('hour', {stamp})",
                    "({date})::timestamp", "coalesce({stamp}, {stamp})", "coalesce({stamp}, {date})",
                    "least({stamp}, {stamp})", "greatest({date}, {stamp})",
                    "case when {test} then {stamp} else {date} end", "case when {test} then {stamp} end"),
            "span", List.of("({stamp} - {stamp})", "({stamp} - {date})", "({span} + {span})", "({span} - {span})",
                    "({span} * 2)", "({days} * interval '1 day')", "(- {span})",
                    "((date '2000-01-01' + {clock}) - (date '2000-01-01' + {clock}))",
                    "coalesce({span}, interval '1 hour')", "greatest({span}, {span})"),
            "clock", List.of("({clock} + interval '90 minutes')", "coalesce({clock}, {clock})",
                    "least({clock}, '12:00')"),
            "days", List.of("({date} - {date})", "({days} % 7)", "abs({days})", "extract(day from {date})::int"),
            "number", List.of("({number} + {number})", "({number} - {days})", "({number} * 3)", "({number} / 4.0)",
                    "extract(epoch from {span})", "extract(epoch from {stamp})", "extract(year from {date})",
                    "extract(dow from {stamp})", "extract(isodow from {date})", "extract(week from {stamp})",
                    "extract(hour from {stamp})", "extract(minute from {clock})", "date_part('quarter', {date})",
                    "extract(day from {stamp} - {stamp})", "extract(doy from {date})", "floor({number})",
                    "abs({number})", "coalesce({number}, 0)", "sign({number})",
                    "(after.big /<>// 60000000000)"),
            "test", List.of("{date} {op} {date}", "{stamp} {op} {stamp}", "{stamp} {op} {date}", "{span} {op} {span}",
                    "{date} {op} '2026-02-01'", "{stamp} {op} '2026-02-01 12:00'", "{span} {op} '36 hours'",
                    "{clock} {op} {clock}", "{clock} {op} '09:30'", "{days} {op} {days}", "{number} {op} {number}",
                    "{stamp} between {date} and {stamp}", "{date} in ({date}, '2026-01-20')",
                    "{date} in (select {date} from TABLE)", "({stamp})::date in (select {date} from TABLE)",
                    "{stamp} > (select min({stamp}) from TABLE)", "{date} is distinct from {stamp}",
                    "{stamp} is null", "({test} and {test})", "not ({test})"));
    private static final List<String> QUERIES = List.of(
            "select count(*) from TABLE where {test}", "select count(*) from TABLE where {test}",
            "select count(*) filter (where {test}), count({stamp}), count(distinct {date}) from TABLE",
            "select sum({number}), avg({days}), max({number}) from TABLE",
            "select min({date})::date, max({stamp})::timestamp, max({clock})::time from TABLE",
            "select max({date}) - min({date}), extract(epoch from max({stamp}) - min({stamp})) from TABLE",
            "select extract(epoch from avg({span})), extract(epoch from max({span})) from TABLE",
            "select sum(extract(epoch from {span})) from TABLE",
            "select percentile_disc(0.5) within group (order by {stamp})::timestamp from TABLE",
            "select percentile_cont(0.5) within group (order by extract(epoch from {span})) from TABLE",
            "select {number}, {days} from TABLE order by after.id",
            "select ({date})::date, ({stamp})::timestamp from TABLE order by after.id",
            "select after.id from TABLE order by {stamp}, after.id",
            "select after.id from TABLE order by {date} desc nulls last, after.id",
            "select x::date, count(*) from (select {date} as x from TABLE) q group by x order by x",
            "with q as (select {stamp} as a, {date} as b from TABLE) select count(*) from q where a > b + 10",
            "select extract(epoch from x - lag(x) over (order by id)) from (select after.id, {stamp} as x from TABLE) q"
                    + " order by id",
            "select count(*) over (order by {stamp} range between interval '7 days' preceding and current row)"
                    + " from TABLE order by after.id",
            "select count(*) from (select {date} as x from TABLE) a join (select {stamp} as y from TABLE) b"
                    + " on y between x and x + 3");
    private static final Map<String, List<String>> LITERALS = Map.of(
            "date", List.of("date '2026-02-01'"), "stamp", List.of("timestamp '2026-01-25 08:30:00'"),
            "span", List.of("interval '3 days'", "interval '90 minutes'"), "clock", List.of("time '10:15'"),
            "days", List.of("30", "7"), "number", List.of("2.5", "100"));
    /// What a mistyped query has in the place of a time.
    private static final List<String> MISTAKES = List.of("({T} > 20500)", "({T} * 2)", "({T} + 1.5)", "abs({T})",
            "({T} like '2026-02%')", "substr({T}, 1, 7)", "length({T})", "({T} = after.name)", "({T} > after.n)",
            "({T} / 1000)", "round({T})", "coalesce({T}, 0)", "({T} + after.price)", "({T} < after.price)",
            "({T} > interval '1 day')", "lower({T})", "({date} + {date})", "({stamp} + 30)", "({stamp} - after.n)",
            "extract(year from after.big)", "({stamp} - {stamp} > 30)", "({date} - {date} > interval '3 days')");
    private static final Pattern PLACE = Pattern.compile("\\{(\\w+)}");
    private static final Pattern TWO_SPELLINGS = Pattern.compile("(\\S+)<>(\\S+)");

    /// @param text with both spellings, and with `TABLE` for the table
    record Question(String text, boolean isMistyped) {
        String forPostgres(String table) {
            return TWO_SPELLINGS.matcher(text).replaceAll("$1").replace("TABLE", table + " after");
        }

        String forTopic(String topic) {
            return TWO_SPELLINGS.matcher(text).replaceAll("$2").replace("TABLE", topic);
        }
    }

    private final Random random;
    private final TimesTable table;

    TimeQuestions(Random random, TimesTable table) {
        this.random = random;
        this.table = table;
    }

    /// A fifth of the questions are mistyped.
    Question next() {
        while (true) {
            boolean isMistyped = random.nextInt(5) == 0;
            String form = !isMistyped ? any(QUERIES) : any(List.of("select % from TABLE order by after.id",
                            "select count(%) from TABLE", "select count(*) from TABLE where (%) is not null"))
                    .replace("%", any(MISTAKES).replace("{T}", any(List.of("{date}", "{stamp}"))));
            String text = filled(form, isMistyped ? 1 : 2, true);
            if (!text.contains("{")) return new Question(text, isMistyped);
        }
    }

    /// Leaves a place open if the table has no column for it.
    ///
    /// @param needsColumn whether the first place must not be a literal, so that a question is about the records
    private String filled(String form, int depth, boolean needsColumn) {
        Matcher place = PLACE.matcher(form);
        var text = new StringBuilder();
        for (boolean isFirst = needsColumn; place.find(); isFirst = false) {
            place.appendReplacement(text, Matcher.quoteReplacement(expression(place.group(1), depth, isFirst)));
        }
        return place.appendTail(text).toString();
    }

    private String expression(String type, int depth, boolean needsColumn) {
        if (type.equals("op")) return any(List.of("<", "<=", ">", ">=", "=", "!="));
        List<String> columns = table.columnsOf(type);
        boolean needsForm = type.equals("test") || columns.isEmpty() && needsColumn;
        if (depth < -2) return "{" + type + "}";
        if (needsForm || depth > 0 && random.nextInt(3) > 0) {
            return filled(any(FORMS.get(type)), depth - 1, needsColumn);
        }
        return columns.isEmpty() || !needsColumn && random.nextInt(5) == 0 ? any(LITERALS.get(type))
                : "after." + any(columns);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
