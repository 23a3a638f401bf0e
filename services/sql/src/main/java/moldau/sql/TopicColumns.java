package moldau.sql;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import moldau.records.format.NamedRecord;
import moldau.records.format.ValueType;
import moldau.sql.Column.Own;

/// The columns that a topic has in one query, by what a [TypeSurvey] has found so far.
final class TopicColumns {
    final List<Column> all = new ArrayList<>();
    final QueryNames names;
    private final String topic;
    private final ReadOptions options;
    private final Map<String, String> renamed;
    /// The view's select list, which has all that DuckDB knows of the columns.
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
        selected = selected(_ -> false);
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
        return selected.equals(other.selected);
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

    /// The select list that converts the carriers `c0`, `c1` and so on.
    ///
    /// @param isMarked as in [SqlType#converted]
    String selected(Predicate<SqlType> isMarked) {
        var list = new StringJoiner(", ");
        for (int i = 0; i < all.size(); i++) {
            Column each = all.get(i);
            list.add(each.type().converted("c" + i, isMarked) + " as " + LockedDatabase.identifier(each.name()));
        }
        return list.toString();
    }

    /// A row of carriers that are null.
    String nulls() {
        var nulls = new StringJoiner(", ", "(select ", ")");
        for (int i = 0; i < all.size(); i++) nulls.add("null::" + all.get(i).type().carrier() + " as c" + i);
        return nulls.toString();
    }
}
