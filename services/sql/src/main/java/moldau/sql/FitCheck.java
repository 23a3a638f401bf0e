package moldau.sql;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import moldau.records.format.TimeValue;
import moldau.records.format.ValueSink;
import moldau.records.format.ValueType;
import moldau.records.format.ValueType.Simple;
import moldau.records.value.TypeInference;

/// Finds out whether a value adds anything to what a [TypeSurvey] knows, while the value streams into a row. The row
/// gets nothing after the first part that does not fit. For one thread.
final class FitCheck implements ValueSink {
    static final String NO_OBJECT = "it is not an object with fields";

    /// An unfinished list or object. Frames are used again for each value.
    private static final class Frame {
        private KnownPlace place;
        private RowSink out;
        private long number;
        /// The keys of a map so far; otherwise null.
        private Set<String> keys;
    }

    private record Text(TimeTexts field, String text) {}

    /// These are noted only at the value's end, because a corrupt value must leave no trace.
    private final List<Text> texts = new ArrayList<>();
    private Frame[] frames = {};
    private int depth;
    private long objects;
    private boolean fits;
    /// The place and the row for the next value. The row is null if it does not want the value.
    private KnownPlace place;
    private RowSink out;

    /// Gets ready for the next whole value, and returns this sink.
    ///
    /// @param row null if the value is only checked
    FitCheck into(KnownPlace root, RowSink row) {
        place = root;
        out = row;
        depth = 0;
        fits = true;
        texts.clear();
        return this;
    }

    /// Returns whether the whole value has fitted, and then notes its texts.
    boolean finish() {
        for (int i = 0; fits && i < texts.size(); i++) texts.get(i).field.add(texts.get(i).text);
        return fits;
    }

    private void misfit() {
        fits = false;
        place = KnownPlace.OPEN;
        out = null;
    }

    private boolean isChecked() {
        if (depth == 0) throw new IllegalArgumentException(NO_OBJECT);
        return !place.isOpen;
    }

    private boolean stays(ValueType widened) {
        return widened == place.type || widened.equals(place.type);
    }

    private void check(ValueType own) {
        if (isChecked() && !stays(TypeInference.common(place.type, own))) misfit();
    }

    @Override
    public void nothing() {
        if (out != null && depth > 0) out.put(null);
    }

    @Override
    public void bool(boolean value) {
        check(Simple.BOOLEAN);
        if (out != null) out.bool(value);
    }

    @Override
    public void integer(long value) {
        if (isChecked() && !(stays(TypeInference.withInteger(place.type, value)) && place.notes.covers(value))) {
            misfit();
        }
        if (out != null) out.integer(value);
    }

    @Override
    public void real(double value) {
        check(Simple.DOUBLE);
        if (out != null) out.put(value);
    }

    @Override
    public void real(float value) {
        check(Simple.FLOAT);
        if (out != null) out.put(value);
    }

    @Override
    public void decimal(BigDecimal value) {
        if (isChecked() && !fits(value)) misfit();
        if (out != null) out.put(value);
    }

    /// A number that leaves a field of doubles as it is fits a double, which is costly to find out again.
    private boolean fits(BigDecimal value) {
        return stays(TypeInference.withDecimal(place.type, value, place.declared))
                && (place.type == Simple.DOUBLE || place.notes.covers(value));
    }

    @Override
    public void text(String value) {
        if (isChecked()) check(value);
        if (out != null) out.text(value);
    }

    private void check(String text) {
        if (!stays(TypeInference.withText(place.type, text, place.declared))) {
            misfit();
        } else if (place.type == Simple.TEXT) {
            if (!place.notes.texts.covers(text)) texts.add(new Text(place.notes.texts, text));
        } else if (!place.notes.covers(text)) {
            misfit();
        }
    }

    @Override
    public void bytes(byte[] value) {
        check(Simple.BYTES);
        if (out != null) out.put(value);
    }

    @Override
    public void time(TimeValue.Kind kind, long seconds, int nanos) {
        var time = new TimeValue(kind, seconds, nanos);
        check(time.type());
        if (isChecked() && !place.notes.covers(time)) misfit();
        if (out != null) out.put(time);
    }

    private Frame enter() {
        if (depth == frames.length) {
            frames = Arrays.copyOf(frames, depth + 1);
            frames[depth] = new Frame();
        }
        Frame frame = frames[depth++];
        frame.place = place;
        frame.out = out;
        return frame;
    }

    private void leave() {
        Frame frame = frames[--depth];
        if (!fits) return;
        place = frame.place;
        out = frame.out;
    }

    @Override
    public void beginList() {
        if (isChecked() && place.element() == null) misfit();
        enter();
        place = place.element();
        if (out != null) out.beginList();
    }

    @Override
    public void endList() {
        leave();
        if (out != null) out.endList();
    }

    @Override
    public void beginObject(String typeName) {
        if (!place.beginObject()) misfit();
        Frame frame = enter();
        frame.number = ++objects;
        frame.keys = place.type instanceof ValueType.MapOf ? new HashSet<>() : null;
        if (out != null) out.beginObject(typeName);
    }

    @Override
    public boolean field(String name) {
        if (!fits) return false;
        Frame frame = frames[depth - 1];
        place = frame.place.field(name);
        if (place == null || isRepeated(frame, name)) {
            misfit();
            return false;
        }
        out = frame.out != null && frame.out.field(name) ? frame.out : null;
        return out != null || !place.isOpen;
    }

    /// Only the last of two fields with one name counts, so such a value has to be read as a tree.
    private boolean isRepeated(Frame frame, String name) {
        if (frame.place.isOpen) return false;
        if (frame.keys != null) return !frame.keys.add(name);
        boolean isRepeated = place.lastObject == frame.number;
        place.lastObject = frame.number;
        return isRepeated;
    }

    @Override
    public void endObject() {
        leave();
        if (out != null) out.endObject();
    }
}
