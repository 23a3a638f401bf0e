package moldau.wire.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import moldau.base.Clock;
import moldau.base.Kerberos;
import moldau.base.Random;
import moldau.base.World;
import moldau.base.fault.Malformed;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import org.junit.jupiter.api.Test;

/// One ticket serves many connections, and is renewed in time.
class TicketsTest {
    private static final Map<String, String> BY_CACHE = Map.of("useTicketCache", "true");
    private static final long LIFE_MS = 1_000_000;

    private final Kdc kdc = new Kdc();
    private long nowMs = 5_000_000;

    /// Gives tickets of a fixed life, unless it is away.
    private final class Kdc implements Kerberos {
        private final List<Long> asked = new ArrayList<>();
        private boolean isAway;

        @Override
        public Supplier<GssExchange> acceptor(String keytab, String principal) {
            throw new AssertionError("nobody listens");
        }

        @Override
        public void check(String keytab, String principal) {
            throw new IllegalArgumentException("there is no keytab " + keytab);
        }

        @Override
        public Ticket logIn(Map<String, String> options) {
            asked.add(nowMs);
            if (isAway) throw new Malformed("away");
            long sinceMs = nowMs;
            return new Ticket() {
                @Override
                public long sinceMs() {
                    return sinceMs;
                }

                @Override
                public long untilMs() {
                    return sinceMs + LIFE_MS;
                }

                @Override
                public GssExchange talk(String service, String host) {
                    assertEquals("kafka/b1", service + "/" + host);
                    return null;
                }
            };
        }

        @Override
        public String realm() {
            return "";
        }
    }

    private Tickets tickets(Map<String, String> options, String... settings) {
        var given = new HashMap<String, String>();
        for (int i = 0; i < settings.length; i += 2) given.put(settings[i], settings[i + 1]);
        Clock clock = of(Clock.class, Map.of("wallMs", () -> nowMs));
        Random random = of(Random.class, Map.of("bits", () -> 0L));
        World world = of(World.class, Map.of("clock", () -> clock, "random", () -> random, "kerberos", () -> kdc));
        return new Tickets(world, Settings.parse(SecuritySettings.TABLE, given).orThrow(), options);
    }

    private static <T> T of(Class<T> type, Map<String, Supplier<Object>> answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (_, method, _) -> answers.get(method.getName()).get()));
    }

    @Test
    void aTicketIsRenewedWhenMostOfItsLifeIsOver() {
        Tickets tickets = tickets(BY_CACHE, "sasl.kerberos.service.name", "kafka");
        for (long afterMs : new long[] {0, 1, 799_999, 800_000, 800_001}) {
            nowMs = 5_000_000 + afterMs;
            tickets.talk("b1");
        }
        assertEquals(List.of(5_000_000L, 5_800_000L), kdc.asked);
    }

    @Test
    void whileTheOldOneIsGoodAKdcThatIsAwayIsAskedNowAndThen() {
        Tickets tickets = tickets(BY_CACHE, "sasl.kerberos.service.name", "kafka");
        tickets.talk("b1");
        kdc.isAway = true;
        for (long afterMs : new long[] {800_000, 859_999, 860_000, 919_999}) {
            nowMs = 5_000_000 + afterMs;
            tickets.talk("b1");
        }
        assertEquals(List.of(5_000_000L, 5_800_000L, 5_860_000L), kdc.asked);
        nowMs = 5_000_000 + LIFE_MS;
        assertThrows(Malformed.class, () -> tickets.talk("b1"));
        kdc.isAway = false;
        tickets.talk("b1");
    }

    @Test
    void whatIsMissingIsSaid() {
        String service = "sasl.kerberos.service.name";
        assertThrows(IllegalArgumentException.class, () -> tickets(BY_CACHE));
        assertThrows(IllegalArgumentException.class, () -> tickets(Map.of(), service, "kafka"));
        assertThrows(IllegalArgumentException.class, () ->
                tickets(Map.of("useTicketCache", "true", "serviceName", "other"), service, "kafka"));
        assertThrows(IllegalArgumentException.class, () ->
                tickets(Map.of("useKeyTab", "true", "keyTab", "none", "principal", "a@B"), service, "kafka"));
    }
}
