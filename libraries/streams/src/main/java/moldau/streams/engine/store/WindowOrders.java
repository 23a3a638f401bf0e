package moldau.streams.engine.store;

import java.util.Comparator;
import moldau.client.common.utils.Bytes;
import moldau.streams.kstream.Windowed;
import moldau.streams.state.SessionBytesStoreSupplier;
import moldau.streams.state.WindowBytesStoreSupplier;

/// In which order stores give windows of many keys: memory by time; disks by segments of time and
/// then by key, or by time if that is how they are laid out.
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
