package moldau.broker.api;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import moldau.base.Loop;
import moldau.base.Task;

/// Collects what one event loop has for the others during a turn, and sends each of them its part at the turn's end.
final class Outbox<T> {
    private final Loop loop;
    private final BiConsumer<Loop, List<T>> send;
    private final Task sendAll = this::sendAll;
    private final List<Loop> receivers = new ArrayList<>();

    /// By the index of the receiver; null for a loop that gets nothing.
    private final List<List<T>> items;

    /// @param send is given a receiver and its items, in the order in which they were added
    Outbox(Loop loop, int loops, BiConsumer<Loop, List<T>> send) {
        this.loop = loop;
        this.send = send;
        this.items = new ArrayList<>(Collections.nCopies(loops, null));
    }

    void add(Loop receiver, T item) {
        assert loop.isCurrent() : "the outbox belongs to " + loop;
        if (receivers.isEmpty()) loop.atTurnEnd(sendAll);
        if (items.get(receiver.index()) == null) {
            items.set(receiver.index(), new ArrayList<>());
            receivers.add(receiver);
        }
        items.get(receiver.index()).add(item);
    }

    private void sendAll() {
        for (int i = 0; i < receivers.size(); i++) {
            Loop receiver = receivers.get(i);
            send.accept(receiver, items.set(receiver.index(), null));
        }
        receivers.clear();
    }
}
