package moldau.test;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import moldau.wire.message.Api;

/// The faults that were injected into one node. If several target the same API, the oldest active one applies.
final class OrderedFaults {
    private final List<OrderedFault> all = new CopyOnWriteArrayList<>();

    OrderedFault order(RequestKind kind, long times, OrderedFault.Effect effect) {
        if (times < 1) throw new IllegalArgumentException("a fault must occur at least once, not " + times + " times");
        var fault = new OrderedFault(kind.api(), times, effect);
        all.removeIf(OrderedFault::isOver);
        all.add(fault);
        return fault;
    }

    /// @return null if there is none
    OrderedFault next(Api api) {
        for (OrderedFault each : all) if (each.api() == api && !each.isOver()) return each;
        return null;
    }
}
