package moldau.cli.sql;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// One place where a query uses a column or a part of it, such as `items[1].price`.
///
/// @param path from the column's name downward
record FieldUse(List<Step> path, Kind kind) {
    enum Kind {
        /// It is compared, computed with, or written with its type.
        TYPED,
        /// It is only tested for null, or handed to an outer query.
        PASSED,
        /// It is printed or used as text, so an object or a list is wanted as the JSON that it was.
        TEXT,
        /// It is cast to another type than text, which works from JSON too.
        CAST,
        /// An operator such as `->>` looks into it. A text may hold JSON too.
        JSON_CONTAINER,
        /// A JSON function takes it, so even a single value is wanted as JSON.
        JSON
    }

    sealed interface Step {
        default boolean leadsTo(String field) {
            return !(this instanceof Name(String name)) || name.equalsIgnoreCase(field);
        }
    }

    record Name(String name) implements Step {}

    /// A subscript that is no text.
    record Index(SyntaxTree subscript) implements Step {}

    /// Each column, as `*` selects them.
    record Each() implements Step {}

    static FieldUse whole(Kind kind) {
        return new FieldUse(List.of(), kind);
    }

    /// The same use, as seen from the value that this step starts at.
    FieldUse after(Step step) {
        return new FieldUse(Stream.concat(Stream.of(step), path.stream()).toList(), kind);
    }

    /// The same use, as seen from where its first step leads. A use of a whole value is one of each of its parts.
    FieldUse rest() {
        return isWhole() ? this : new FieldUse(path.subList(1, path.size()), kind);
    }

    boolean isWhole() {
        return path.isEmpty();
    }

    boolean wantsJson() {
        return kind != Kind.TYPED && kind != Kind.PASSED;
    }

    boolean isByJsonOperator() {
        return kind == Kind.JSON || kind == Kind.JSON_CONTAINER;
    }

    /// Whether it gives the right result if everything on its path is JSON.
    boolean worksOnJson() {
        return (kind == Kind.CAST || isByJsonOperator()) && path.stream().allMatch(Name.class::isInstance);
    }

    /// Those of the uses of a row or a struct that concern this field, as seen from the field.
    static List<FieldUse> of(String field, Collection<FieldUse> uses) {
        return uses.stream().filter(each -> each.isWhole() || each.path.getFirst().leadsTo(field))
                .map(FieldUse::rest).toList();
    }
}
