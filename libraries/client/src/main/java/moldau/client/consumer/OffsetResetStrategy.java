package moldau.client.consumer;

import java.util.Locale;

/// Where to begin without a committed offset.
///
/// @deprecated The values of `auto.offset.reset` say the same, and more.
@Deprecated
public enum OffsetResetStrategy {
    LATEST,
    EARLIEST,
    NONE;

    /// As in `auto.offset.reset`.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
