package moldau.streams.engine.store;

import java.util.Comparator;
import moldau.client.common.utils.Bytes;
import moldau.streams.kstream.Windowed;
import moldau.streams.state.SessionBytesStoreSupplier;
import moldau.streams.state.WindowBytesStoreSupplier;

/// The orders in which stores iterate over the windows of several keys. In-memory and time-ordered stores sort by time.
/// Other persistent stores sort by segment and then by key.
final class WindowOrders {
    private WindowOrders() {}

    /// @param keyed whether a range of keys was asked for, not all
    static Comparator<Windowed<Bytes>> windows(
            WindowBytesStoreSupplier supplier, boolean persistent, boolean keyed) {
        Supplied.Order layout = switch (supplier) {
            case Supplied.Windows own -> own.order();
            case Supplied.WindowsWithHeaders own -> own.inner().order();
            default -> Supplied.Order.BY_KEY;
        };
        if (!persistent || isByTime(layout, keyed)) {
            return Comparator.<Windowed<Bytes>>comparingLong(each -> each.window().start())
                    .thenComparing(Windowed::key);
        }
        return Comparator.<Windowed<Bytes>>comparingLong(
                each -> each.window().start() / supplier.segmentIntervalMs())
                .thenComparing(each -> WindowKey.of(each.key(), each.window().start(), 0));
    }

    private static boolean isByTime(Supplied.Order layout, boolean keyed) {
        return switch (layout) {
            case BY_KEY -> false;
            case BY_TIME -> true;
            case BY_TIME_AND_KEY -> !keyed;
        };
    }

    /// @param keyed whether a range of keys was asked for, not all
    static Comparator<Windowed<Bytes>> sessions(
            SessionBytesStoreSupplier supplier, boolean persistent, boolean keyed) {
        Supplied.Order layout = switch (supplier) {
            case Supplied.Sessions own -> own.order();
            case Supplied.SessionsWithHeaders own -> own.inner().order();
            default -> Supplied.Order.BY_KEY;
        };
        if (!persistent) {
            return Comparator.<Windowed<Bytes>>comparingLong(each -> each.window().end())
                    .thenComparing(Windowed::key)
                    .thenComparingLong(each -> each.window().start());
        }
        if (isByTime(layout, keyed)) {
            return Comparator.<Windowed<Bytes>>comparingLong(each -> each.window().end())
                    .thenComparingLong(each -> each.window().start())
                    .thenComparing(Windowed::key);
        }
        return Comparator.<Windowed<Bytes>>comparingLong(
                each -> each.window().end() / supplier.segmentIntervalMs())
                .thenComparing(SessionKey::of);
    }
}
