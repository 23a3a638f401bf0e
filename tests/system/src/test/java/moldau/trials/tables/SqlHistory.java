package moldau.trials.tables;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Writes the SQL that changes one of PostgreSQL's tables at random, in stages.
///
/// Debezium sends no `ALTER TABLE`, so a history keeps to what the changes of rows can tell:
/// - A row changes after an alteration, or after two.
/// - A row changes between the dropping of the last column and the adding of its namesake.
/// - A column is altered once in a stage. Debezium looks up a default when it reads the change, which may be later.
/// - A name gets another type only at the start of a stage. Debezium parses a change by the type that it looks up.
/// - All rows are updated after a function has filled a new column.
/// - Without `REPLICA IDENTITY FULL`, a row that gets another key also gets new large values.
final class SqlHistory {
    private static final int KEYS = 40;
    private static final int COLUMNS_MIN = 3;
    private static final int ALTERATIONS = 2;

    final String table;
    private final boolean hasFullIdentity;
    private final Random random;
    private final List<Column> columns = new ArrayList<>();
    private final List<Column> dropped = new ArrayList<>();
    /// Each is an earlier name and a later one.
    private final Set<List<String>> renamings = new HashSet<>();
    /// The names of the columns that this stage has altered.
    private final Set<String> altered = new HashSet<>();
    private final StringBuilder script = new StringBuilder();
    private int names;

    private record Column(String name, SqlType type, boolean isRequired) {}

    SqlHistory(String table, boolean hasFullIdentity, long seed) {
        this.table = table;
        this.hasFullIdentity = hasFullIdentity;
        this.random = new Random(seed);
    }

    boolean hasRenamed(String earlier, String later) {
        return renamings.contains(List.of(earlier, later));
    }

    /// Creates the table, with the rows for Debezium's snapshot.
    String creation() {
        write("create table " + table + " (id int primary key)");
        if (hasFullIdentity) alter("replica identity full");
        for (int left = 8; left > 0; left--) add(newName(), anyType());
        load();
        return flush();
    }

    String nextStage() {
        altered.clear();
        changeTypes();
        upsert(random.nextInt(KEYS));
        for (int left = ALTERATIONS; left > 0; left--) {
            changeRows();
            boolean isOneTransaction = random.nextBoolean();
            if (isOneTransaction) write("begin");
            if (isOneTransaction) changeRow();
            changeTable();
            upsert(random.nextInt(KEYS));
            if (isOneTransaction) write("commit");
        }
        changeRows();
        return flush();
    }

    private void changeTypes() {
        if (random.nextInt(4) == 0) {
            replace(_ -> anyType());
        } else {
            if (random.nextInt(3) == 0) alter("alter id type bigint");
            for (int left = random.nextInt(3); left >= 0; left--) cast();
        }
    }

    private void changeTable() {
        switch (random.nextInt(10)) {
            case 0, 1 -> {
                write("truncate " + table);
                load();
            }
            case 2 -> replace(Column::type);
            case 3, 4 -> addAgain();
            default -> {
                for (int left = random.nextInt(2); left >= 0; left--) alterColumn();
            }
        }
    }

    private void alterColumn() {
        switch (random.nextInt(7)) {
            case 0, 1 -> add(newName(), anyType());
            case 2, 3 -> drop();
            case 4, 5 -> rename();
            default -> constrain();
        }
    }

    /// Brings a dropped column back. If there is none, the last one goes for a single change.
    private void addAgain() {
        if (dropped.isEmpty() && pick(columns.getLast()::equals) instanceof Column last) {
            drop(last);
            dropped.add(last);
            upsert(random.nextInt(KEYS));
        }
        if (dropped.isEmpty()) return;
        Column column = dropped.removeLast();
        add(column.name, column.type);
    }

    private void add(String name, SqlType type) {
        boolean isByFunction = type.function() != null && random.nextInt(3) == 0;
        String fill = isByFunction ? type.function() : random.nextInt(3) > 0 ? type.constant : null;
        var column = new Column(name, type, fill != null && random.nextBoolean());
        alter("add " + name + " " + type.sql + (fill == null ? "" : " default " + fill)
                + (column.isRequired ? " not null" : ""));
        if (type.isLarge()) alter("alter " + name + " set storage external");
        if (isByFunction) write("update " + table + " set " + name + " = " + name);
        columns.add(column);
        altered.add(name);
    }

    private void drop() {
        if (columns.size() > COLUMNS_MIN && pick(_ -> true) instanceof Column column) {
            drop(column);
            dropped.add(column);
        }
    }

    private void drop(Column column) {
        alter("drop " + column.name);
        columns.remove(column);
    }

    /// Drops a column and adds it again, with no change between.
    private void replace(Function<Column, SqlType> laterType) {
        if (pick(each -> each != columns.getLast()) instanceof Column column) {
            drop(column);
            add(column.name, laterType.apply(column));
        }
    }

    private void rename() {
        if (!(pick(_ -> true) instanceof Column column)) return;
        String name = newName();
        alter("rename " + column.name + " to " + name);
        columns.set(columns.indexOf(column), new Column(name, column.type, column.isRequired));
        renamings.add(List.of(column.name, name));
        altered.add(name);
    }

    private void cast() {
        if (!(pick(each -> !each.type.casts().isEmpty()) instanceof Column column)) return;
        SqlType type = any(column.type.casts());
        // PostgreSQL casts a boolean to an integer only on request, and then not its default.
        alter(column.type == SqlType.BOOLEAN
                ? "alter %s drop default, alter %<s type %s using %1$s::%2$s".formatted(column.name, type.sql)
                : "alter " + column.name + " type " + type.sql);
        columns.set(columns.indexOf(column), new Column(column.name, type, column.isRequired));
    }

    /// Changes what the schema says about a column, which must not change its earlier values.
    private void constrain() {
        if (!(pick(each -> each.type.constant != null) instanceof Column column)) return;
        if (!column.isRequired) {
            write("update %s set %s = %s where %2$s is null".formatted(table, column.name, column.type.constant));
        }
        alter("alter %s %s not null, alter %1$s set default %s".formatted(column.name,
                column.isRequired ? "drop" : "set", column.type.constant));
        columns.set(columns.indexOf(column), new Column(column.name, column.type, !column.isRequired));
    }

    /// Chooses a column to alter; null if none may be. Every third is the last, about which a person may be asked.
    private Column pick(Predicate<Column> fits) {
        List<Column> fitting = columns.stream().filter(each -> !altered.contains(each.name)).filter(fits).toList();
        if (fitting.isEmpty()) return null;
        Column chosen = random.nextInt(3) == 0 ? fitting.getLast() : any(fitting);
        altered.add(chosen.name);
        return chosen;
    }

    private void load() {
        for (int id = 0; id < KEYS; id++) if (random.nextBoolean()) upsert(id);
    }

    private void changeRows() {
        for (int transactions = random.nextInt(4); transactions > 0; transactions--) {
            write("begin");
            for (int left = random.nextInt(4); left >= 0; left--) changeRow();
            write(random.nextInt(5) == 0 ? "rollback" : "commit");
        }
    }

    private void changeRow() {
        int id = random.nextInt(KEYS);
        switch (random.nextInt(6)) {
            case 0 -> write("delete from " + table + " where id = " + id);
            case 1 -> write("update %s set id = %d%s where id = %d and %2$d not in (select id from %1$s)".formatted(
                    table, random.nextInt(KEYS), columns.stream().filter(it -> it.type.isLarge() && !hasFullIdentity)
                            .map(each -> ", " + assignment(each)).collect(Collectors.joining()), id));
            default -> upsert(id);
        }
    }

    /// Inserts a row, or updates one of its columns.
    private void upsert(int id) {
        write("insert into %s values (%d, %s) on conflict (id) do update set %s".formatted(table, id,
                columns.stream().map(this::value).collect(Collectors.joining(", ")), assignment(any(columns))));
    }

    private String assignment(Column column) {
        return column.name + " = " + value(column);
    }

    private String value(Column column) {
        if (!column.isRequired && random.nextInt(5) == 0) return "null";
        if (!column.type.rareValues.isEmpty() && random.nextInt(5) == 0) return any(column.type.rareValues);
        return column.type.value.formatted(random.nextInt(1_000_000));
    }

    private String newName() {
        return "c" + ++names;
    }

    private SqlType anyType() {
        return any(List.of(SqlType.values()));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void alter(String how) {
        write("alter table " + table + " " + how);
    }

    private void write(String statement) {
        script.append(statement).append(";\n");
    }

    private String flush() {
        String text = script.toString();
        script.setLength(0);
        return text;
    }
}
