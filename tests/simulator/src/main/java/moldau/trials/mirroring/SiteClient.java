package moldau.trials.mirroring;

import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import moldau.base.Endpoint;
import moldau.base.Task;
import moldau.base.settings.Settings;
import moldau.base.sim.Chance;
import moldau.base.sim.Universe;
import moldau.client.config.AdminSettings;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.Request;

/// A client of one [Site] that speaks the protocol itself, and asks again until it gets an answer that it accepts.
final class SiteClient {
    private static final long AGAIN_NANOS = 150_000_000L;
    private static final short FIND_ONE = 3;

    final Site site;
    final Universe universe;
    private final Links links;
    private final Chance chance;
    private boolean isEnded;

    SiteClient(Universe universe, Site site, String name) {
        this.universe = universe;
        this.site = site;
        this.chance = new Chance(universe.seed(), name, 1);
        var settings = Map.of("bootstrap.servers", site.bootstrap(), "request.timeout.ms", "3000");
        this.links = Links.of(universe.host(name).boot(1), Settings.parse(AdminSettings.TABLE, settings).orThrow(),
                60_000);
    }

    Endpoint anyBroker() {
        return site.endpoint(1 + chance.below(site.brokers));
    }

    /// @param where gives null while there is nobody to ask
    <A> void ask(Supplier<Endpoint> where, Request request, int versionMax, Class<A> type, Predicate<A> isFinal,
            Consumer<A> then) {
        once(where.get(), request, versionMax, type, answer -> {
            if (answer != null && isFinal.test(answer)) then.accept(answer);
            else later(AGAIN_NANOS, () -> ask(where, request, versionMax, type, isFinal, then));
        });
    }

    /// As [#ask], at the coordinator of a group (0) or of a transactional id (1).
    <A> void askCoordinator(int keyType, String key, Request request, int versionMax, Class<A> type,
            Predicate<A> isFinal, Consumer<A> then) {
        Task again = () -> askCoordinator(keyType, key, request, versionMax, type, isFinal, then);
        ask(this::anyBroker, FindCoordinatorRequest.DEFAULT.withKey(key).withKeyType((byte) keyType), FIND_ONE,
                FindCoordinatorResponse.class, found -> found.errorCode() == Errors.NONE,
                found -> once(new Endpoint(found.host(), found.port()), request, versionMax, type, answer -> {
                    if (answer != null && isFinal.test(answer)) then.accept(answer);
                    else later(AGAIN_NANOS, again);
                }));
    }

    /// @param then gets null if there is no answer
    <A> void once(Endpoint at, Request request, int versionMax, Class<A> type, Consumer<A> then) {
        if (at == null) {
            later(0, () -> then.accept(null));
            return;
        }
        // A future would keep to itself what a check throws, so the answer is looked at outside of it.
        links.ask(at, request, (short) versionMax).whenComplete((it, _) -> later(0, () -> then.accept(type.cast(it))));
    }

    void later(long nanos, Task task) {
        universe.after(nanos, () -> {
            if (!isEnded) task.run();
        });
    }

    /// Walks away from whatever it was doing.
    void end() {
        isEnded = true;
    }
}
