package moldau.trials.wild;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import moldau.base.settings.Kind;
import moldau.base.settings.Limit;
import moldau.base.settings.Setting;
import moldau.base.sim.Chance;

/// Draws values of any setting from what its declaration allows, so that a new setting needs no work here.
final class SettingValues {
    /// Numbers at which arithmetic goes wrong: signs, the ends of types, and what overflows as nanoseconds.
    private static final long[] NUMBERS = {Long.MIN_VALUE, Integer.MIN_VALUE, -2, -1, 0, 1, 2, Short.MAX_VALUE,
        Integer.MAX_VALUE - 1, Integer.MAX_VALUE, Integer.MAX_VALUE + 1L, Long.MAX_VALUE / 1_000_000 + 1,
        Long.MAX_VALUE / 1000 + 1, Long.MAX_VALUE - 1, Long.MAX_VALUE};
    private static final List<String> FRACTIONS = List.of("-Infinity", "-1", "0", "4.9E-324", "0.001", "0.5", "1",
            "1000", "1.7976931348623157E308", "Infinity", "NaN");
    private static final List<String> TEXTS = List.of("", "*", "x", "1", "0:1", "earliest", "by_duration:P36500D");

    private SettingValues() {}

    /// One of three draws is an end of the setting's range, and one is any number in it.
    static String draw(Setting<?> setting, Chance chance) {
        List<String> all = notable(setting);
        String any = Long.toString(chance.bits() >>> 1 + chance.below(Long.SIZE - 1));
        return switch (chance.below(3)) {
            case 0 -> chance.below(2) == 0 ? all.getFirst() : all.getLast();
            case 1 -> isNumber(setting) && setting.accepts(any) ? any : all.get(chance.below(all.size()));
            default -> all.get(chance.below(all.size()));
        };
    }

    /// The values that are worth trying and that the setting accepts. Numbers are in ascending order.
    static List<String> notable(Setting<?> setting) {
        Stream<String> candidates = switch (setting.kind()) {
            case BOOLEAN -> Stream.of("false", "true");
            case SHORT, INT, LONG -> LongStream.concat(LongStream.of(NUMBERS), ends(setting.limit()))
                    .sorted().distinct().mapToObj(Long::toString);
            case DOUBLE -> FRACTIONS.stream();
            case STRING, LIST, CLASS, PASSWORD -> words(setting.limit()).stream();
        };
        return candidates.filter(setting::accepts).toList();
    }

    /// Whether all its values are known from its declaration, as those of an address or a class are not.
    static boolean isBounded(Setting<?> setting) {
        return switch (setting.kind()) {
            case BOOLEAN, SHORT, INT, LONG, DOUBLE -> true;
            case STRING, LIST, CLASS, PASSWORD -> !words(setting.limit()).equals(TEXTS);
        };
    }

    static boolean isNumber(Setting<?> setting) {
        return List.of(Kind.SHORT, Kind.INT, Kind.LONG, Kind.DOUBLE).contains(setting.kind());
    }

    private static LongStream ends(Limit limit) {
        return switch (limit) {
            case Limit.Range(long min, long max) -> LongStream.of(min, min + 1, max - 1, max);
            case Limit.RangeOr(long min, long max, long other) -> LongStream.of(min, max, other);
            default -> LongStream.of(Short.MIN_VALUE);
        };
    }

    private static List<String> words(Limit limit) {
        return switch (limit) {
            case Limit.OneOf one -> one.words();
            case Limit.OneOfIgnoringCase one -> one.words();
            case Limit.Items items when !items.words().isEmpty() -> {
                var lists = new ArrayList<>(items.words());
                lists.addFirst("");
                lists.add(String.join(",", items.words()));
                yield lists;
            }
            default -> TEXTS;
        };
    }
}
