package moldau.client.consumer;

import java.util.Locale;

/// Where a consumer starts if it has no committed offset.
///
/// @deprecated Use the values of `auto.offset.reset`, which include `by_duration`.
@Deprecated
public enum OffsetResetStrategy {
    LATEST,
    EARLIEST,
    NONE;

    /// Returns the value for `auto.offset.reset`.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
