package moldau.streams.engine.dsl;

import moldau.streams.kstream.Named;

/// Names of processors and stores. One number counts both, and is used up even where the program
/// gives a name: so names below do not change when one above is given.
final class Names {
    private int next;

    /// A name that no other processor has.
    String processor(String prefix) {
        return prefix + number();
    }

    /// A name that no other store has.
    String store(String prefix) {
        return prefix + "STATE-STORE-" + number();
    }

    /// The name that was asked for, or a generated one. Here a number is taken only if it is
    /// needed.
    String store(String asked, String prefix) {
        return asked != null ? asked : store(prefix);
    }

    /// The name that was asked for, or a generated one. A number is taken in both cases.
    String processor(Named asked, String prefix) {
        return processor(asked.name(), prefix);
    }

    String processor(String asked, String prefix) {
        String generated = processor(prefix);
        return asked != null ? asked : generated;
    }

    /// What was asked for and a suffix, or a generated name. A number is taken in both cases.
    String suffixed(String asked, String suffix, String prefix) {
        String generated = processor(prefix);
        return asked != null ? asked + suffix : generated;
    }

    private String number() {
        String digits = Integer.toString(next++);
        return "0".repeat(10 - digits.length()) + digits;
    }
}
