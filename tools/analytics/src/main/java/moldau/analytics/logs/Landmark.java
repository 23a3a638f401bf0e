package moldau.analytics.logs;

import moldau.analytics.logs.LineInput.Line;

/// A line by which a log is told from another that begins alike. Each of its first lines is one, and then a log has
/// one each time that its length has doubled.
///
/// @param check only 16 bits of the line's checksum, which are too few to recover an address from
record Landmark(long offset, long number, long check) {
    static final int EVERY_LINE_UNTIL = 32;

    Landmark {
        check &= 0xffff;
    }

    static Landmark of(Line line) {
        return new Landmark(line.offset(), line.number(), line.checksum());
    }

    static Landmark parse(String text) {
        String[] parts = text.split(":");
        return new Landmark(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]));
    }

    boolean matches(Line line) {
        return of(line).check == check;
    }

    String text() {
        return offset + ":" + number + ":" + check;
    }
}
