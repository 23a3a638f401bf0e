package moldau.client.common.record.internal;

import java.util.List;
import java.util.Locale;
import moldau.base.settings.Limit;
import moldau.base.settings.Setting;
import moldau.client.config.ProducerSettings;

/// The values of `compression.type`, with their compression levels.
public enum CompressionType {
    NONE(null),
    GZIP(ProducerSettings.COMPRESSION_GZIP_LEVEL),
    SNAPPY(null),
    LZ4(ProducerSettings.COMPRESSION_LZ4_LEVEL),
    ZSTD(ProducerSettings.COMPRESSION_ZSTD_LEVEL);

    /// The codec's id in the attributes of a record batch.
    public final byte id = (byte) ordinal();
    public final String name = name().toLowerCase(Locale.ROOT);

    private final Setting<Integer> level;

    CompressionType(Setting<Integer> level) {
        this.level = level;
    }

    public static CompressionType forId(int id) {
        if (id < 0 || id >= values().length) throw new IllegalArgumentException("No compression has the id " + id
                + ".");
        return values()[id];
    }

    public static CompressionType forName(String name) {
        for (CompressionType each : values()) if (each.name.equals(name)) return each;
        throw new IllegalArgumentException("Choose among " + List.of(values()) + ", not " + name + ".");
    }

    public int defaultLevel() {
        return level().preset();
    }

    public int minLevel() {
        return (int) range().min();
    }

    public int maxLevel() {
        return (int) range().max();
    }

    private Limit.Range range() {
        return level().limit() instanceof Limit.RangeOr(long min, long max, long _) ? new Limit.Range(min, max)
                : (Limit.Range) level().limit();
    }

    private Setting<Integer> level() {
        if (level == null) throw new UnsupportedOperationException(name + " has no levels.");
        return level;
    }

    @Override
    public String toString() {
        return name;
    }
}
