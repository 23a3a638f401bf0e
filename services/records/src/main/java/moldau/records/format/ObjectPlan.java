package moldau.records.format;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.records.format.DataType.Fields;
import moldau.records.json.FieldSelection;
import moldau.records.json.PlainJson;

/// The part of a [ValuePlan] for a record or a map: which written field becomes which field of the latest version.
/// Unlike the formats' own readers, it keeps the fields that the latest version lacks, so that they can be queried.
final class ObjectPlan {
    /// One field of the result.
    final class Step {
        final String name;
        final int index = all.size();
        private final Declaration written;
        private final Declaration latest;
        private ValuePlan plan;
        private ValuePlan planOfMissing;
        private FieldSelection outer;
        private FieldSelection inner;
        /// The field that came after this one in the last record.
        private Step next;
        /// The very object by which a reader has last named this field.
        private String askedAs;
        private Object missing;
        /// The length of the name and the default as JSON; 0 until the default is known.
        private int chars;

        private Step(String name, Declaration written, Declaration latest) {
            this.name = name;
            this.written = written;
            this.latest = latest;
            all.add(this);
        }

        ValuePlan plan() {
            if (plan == null) plan = others.below(written, latest);
            return plan;
        }

        /// What is wanted of this field. A reader asks for the same fields of every record.
        FieldSelection within(FieldSelection wanted) {
            if (wanted != outer) {
                inner = wanted.field(name);
                outer = wanted;
            }
            return inner;
        }

        /// The value for a record without this field.
        Object missing() {
            if (chars == 0) {
                missing = latest.defaultValue().get();
                chars = name.length() + PlainJson.write(missing).length();
            }
            return missing;
        }

        int chars() {
            return chars;
        }

        /// The plan for [#missing], which is spelled as the latest version says.
        ValuePlan planOfMissing() {
            if (planOfMissing == null) {
                planOfMissing = written == Declaration.OPEN ? plan() : others.below(latest, latest);
            }
            return planOfMissing;
        }
    }

    final String name;
    /// Not null if the fields together are one time or number.
    final DataType.Logical logical;
    /// For a map's entries, and for the fields that no schema declares.
    final ValuePlan others;
    /// Whether a missing field that has no default is shown as null.
    final boolean showsNulls;
    final List<Step> all = new ArrayList<>();
    /// The fields that a record may lack, and then gets from the latest version.
    final List<Step> added = new ArrayList<>();
    /// The dropped fields whose names the latest version has given to others.
    final Set<String> hidden = new HashSet<>();
    private final Map<String, Step> byWrittenName = new HashMap<>();
    /// The field with which the last record began.
    private Step first;

    ObjectPlan(ValuePlan entries) {
        name = null;
        logical = null;
        others = entries;
        showsNulls = false;
    }

    /// @param to null if the latest version has no such record
    ObjectPlan(ValuePlan place, Fields from, Fields to, DataType.Logical logical) {
        this.name = to == null ? from.name() : to.name();
        this.logical = logical;
        others = place.below(Declaration.OPEN, Declaration.OPEN);
        showsNulls = place.scalar.countsTimes;
        Map<String, String> sources = to == null ? Map.of() : renamed(from, to);
        for (String each : to == null ? List.<String>of() : to.types().keySet()) {
            // A new field may have the name that a renamed one was written with.
            String source = sources.getOrDefault(each, sources.containsValue(each) ? null : each);
            var step = new Step(each, from.declaration(source), to.forOlderValues(each));
            if (source != null) byWrittenName.put(source, step);
            if (!from.types().containsKey(source) || to.declaration(each).number() > 0) added.add(step);
        }
        for (String each : from.types().keySet()) {
            if (byWrittenName.containsKey(each)) continue;
            if (to != null && to.types().containsKey(each)) hidden.add(each);
            else byWrittenName.put(each, new Step(each, from.declaration(each), Declaration.OPEN));
        }
    }

    /// Returns null for a field that neither schema declares. Records mostly have their fields in one order, and
    /// readers use one string for each name, so that a name is seldom looked up.
    ///
    /// @param previous the record's last declared field so far, or null
    Step step(String writtenName, Step previous) {
        Step likely = previous == null ? first : previous.next;
        if (likely != null && likely.askedAs == writtenName) return likely;
        Step step = all.isEmpty() ? null : byWrittenName.get(writtenName);
        if (step == null) return null;
        step.askedAs = writtenName;
        if (previous == null) first = step;
        else previous.next = step;
        return step;
    }

    /// The written names of the fields that Protobuf's numbers or Avro's aliases give another name.
    private static Map<String, String> renamed(Fields from, Fields to) {
        var byNumber = new HashMap<Integer, String>();
        for (String each : from.types().keySet()) byNumber.put(from.declaration(each).number(), each);
        byNumber.remove(0);
        var sources = new HashMap<String, String>();
        for (String name : to.types().keySet()) {
            String former = byNumber.get(to.declaration(name).number());
            if (former != null && !former.equals(name) && reads(to.declaration(name), from.declaration(former))) {
                sources.put(name, former);
            }
            if (!from.types().containsKey(name)) addAlias(name, from, to, sources);
        }
        for (String name : List.copyOf(sources.values())) {
            if (!sources.containsKey(name) && to.types().containsKey(name)) addAlias(name, from, to, sources);
        }
        return sources;
    }

    private static void addAlias(String name, Fields from, Fields to, Map<String, String> sources) {
        to.aliasesOf(name).stream().filter(from.types()::containsKey).findFirst()
                .ifPresent(alias -> sources.put(name, alias));
    }

    /// Whether two fields of one number are the same field. Without compatibility checks, a number may be used again.
    private static boolean reads(Declaration wanted, Declaration written) {
        if (wanted.type() instanceof DataType.ListOf(Declaration item)) {
            return reads(item, written.type() instanceof DataType.ListOf list ? list.item() : written);
        }
        boolean isInteger = ScalarPlan.isInteger(wanted);
        if (isInteger || ScalarPlan.isInteger(written)) return isInteger && ScalarPlan.isInteger(written);
        return wanted.type().getClass() == written.type().getClass()
                && wanted.type().isNumber() == written.type().isNumber();
    }
}
