package moldau.sql;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.records.format.NamedRecord;
import moldau.records.format.ValueType;
import moldau.sql.Column.Own;
import org.duckdb.DuckDBColumnType;

/// The columns that a topic has in one query, by what a [TypeSurvey] has found so far.
final class TopicColumns {
    final List<Column> all = new ArrayList<>();
    final QueryNames names;
    private final String topic;
    private final ReadOptions options;
    private final Map<String, String> renamed;
    /// The select list that converts the carriers `c0`, `c1` and so on.
    private final String selected;

    TopicColumns(TypeSurvey survey, QueryNames names, ReadOptions options) {
        this.topic = survey.values.topic;
        this.names = names;
        this.options = options;
        var mapping = new TypeMapping(survey);
        Map<String, SqlType.Member> fields = mapping.columns(
                Arrays.stream(Own.values()).map(each -> each.column).collect(Collectors.toSet()));
        for (Own each : Own.values()) {
            boolean isOnRequest = each == Own.HEADERS || each == Own.VALUE && !fields.isEmpty();
            if (isOnRequest && !names.mentions(each.column)) continue;
            all.add(each.readAs(each == Own.KEY ? options.keyAs().apply(topic)
                    : each == Own.VALUE ? options.valueAs().apply(topic) : null));
        }
        fields.forEach((field, member) -> all.add(new Column(member.name(), member.type(), field, null)));
        if (!fields.containsKey(NamedRecord.TYPE_FIELD) && needsTypeName(survey.declared)) {
            all.add(new Column(NamedRecord.TYPE_FIELD, SqlType.Simple.VARCHAR, NamedRecord.TYPE_FIELD, null));
        }
        renamed = mapping.renamed;
        selected = named(i -> all.get(i).type().converted("c" + i));
    }

    /// Without the name, a deposit and a withdrawal that have the same fields would be the same row.
    private boolean needsTypeName(Set<ValueType.Struct> declared) {
        return names.mentions(NamedRecord.TYPE_FIELD) && declared.stream().anyMatch(each -> each.name() != null)
                || declared.stream().anyMatch(one -> declared.stream().anyMatch(one::isLike));
    }

    /// The columns by a survey that has seen more.
    TopicColumns by(TypeSurvey later) {
        return new TopicColumns(later, names, options);
    }

    /// Whether a query cannot tell the two apart, and their cells travel alike.
    boolean areLike(TopicColumns other) {
        return selected.equals(other.selected) && carriers().equals(other.carriers());
    }

    private List<DuckDBColumnType> carriers() {
        return all.stream().map(each -> each.type().carrier()).toList();
    }

    /// @throws moldau.base.failure.Failure if the query spells a field that has another name in SQL
    void checkSpellings() {
        renamed.forEach((field, name) -> {
            if (!names.spells(field)) return;
            throw LockedDatabase.failure("SQL ignores letter case, so it would take " + TopicTable.quoted(field)
                            + " for another field of " + topic)
                    .hint("for this field, write", TopicTable.quoted(name));
        });
    }

    /// A query that converts the rows of a [TopicScan].
    String from(String scan) {
        return "select " + selected + " from " + scan;
    }

    /// A query for one row of nulls.
    ///
    /// @param isMarked as in [SqlType#inSql]
    String nulls(Predicate<SqlType> isMarked) {
        return "select " + named(i -> "null::" + all.get(i).type().inSql(isMarked));
    }

    private String named(IntFunction<String> values) {
        return IntStream.range(0, all.size())
                .mapToObj(i -> values.apply(i) + " as " + LockedDatabase.identifier(all.get(i).name()))
                .collect(Collectors.joining(", "));
    }
}
