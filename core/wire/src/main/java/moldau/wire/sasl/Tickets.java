package moldau.wire.sasl;

import java.util.Map;
import moldau.base.Kerberos;
import moldau.base.Saturating;
import moldau.base.World;
import moldau.base.fault.Malformed;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;

/// Holds a client's Kerberos ticket, obtained from the KDC with a keytab or from the cache of `kinit`. All connections
/// share it. There is no refresh thread: a new connection renews the ticket if most of its lifetime has passed.
public final class Tickets {
    private final World world;
    private final Map<String, String> options;
    private final String service;
    private final double window;
    private final double jitter;
    private final long pauseMs;
    private Kerberos.Ticket ticket;
    private long renewMs;

    /// @param options of the JAAS entry
    /// @throws IllegalArgumentException if something is missing, or the keytab is of no use
    Tickets(World world, Settings settings, Map<String, String> options) {
        this.world = world;
        this.options = options;
        this.service = service(settings.find(SecuritySettings.SASL_KERBEROS_SERVICE_NAME).orElse(""),
                options.getOrDefault("serviceName", ""));
        this.window = settings.get(SecuritySettings.SASL_KERBEROS_TICKET_RENEW_WINDOW_FACTOR);
        this.jitter = settings.get(SecuritySettings.SASL_KERBEROS_TICKET_RENEW_JITTER);
        this.pauseMs = settings.get(SecuritySettings.SASL_KERBEROS_MIN_TIME_BEFORE_RELOGIN);
        boolean byKey = "true".equalsIgnoreCase(options.get("useKeyTab"));
        if (!byKey && !"true".equalsIgnoreCase(options.get("useTicketCache"))) {
            throw new IllegalArgumentException("sasl.jaas.config: Krb5LoginModule needs useKeyTab=true with keyTab and "
                    + "principal, or useTicketCache=true");
        }
        if (byKey && options.containsKey("keyTab") && options.containsKey("principal")) {
            world.kerberos().check(options.get("keyTab"), options.get("principal"));
        }
    }

    private static String service(String bySetting, String byOption) {
        if (bySetting.isEmpty() && byOption.isEmpty()) {
            throw new IllegalArgumentException("sasl.kerberos.service.name is missing: it is the first part of the "
                    + "brokers' principals, such as kafka");
        }
        if (!bySetting.isEmpty() && !byOption.isEmpty() && !bySetting.equals(byOption)) {
            throw new IllegalArgumentException("sasl.kerberos.service.name is " + bySetting
                    + ", and serviceName in sasl.jaas.config is " + byOption);
        }
        return bySetting.isEmpty() ? byOption : bySetting;
    }

    /// Starts a GSSAPI exchange with a host, and renews the ticket first if needed. Blocks, and is not thread-safe.
    ///
    /// @throws Malformed if there is no ticket
    Kerberos.GssExchange talk(String host) {
        long now = world.clock().wallMs();
        boolean isOver = ticket == null || now >= ticket.untilMs();
        if (isOver || now >= renewMs) renew(now, isOver);
        return ticket.talk(service, host);
    }

    private void renew(long now, boolean isNeeded) {
        // Back off, so that an unresponsive KDC is not contacted for each connection while the old ticket is valid.
        renewMs = Saturating.plus(now, pauseMs);
        try {
            ticket = world.kerberos().logIn(options);
        } catch (Malformed none) {
            if (isNeeded) throw none;
            return;
        }
        double chance = (world.random().bits() >>> 11) / (double) (1L << 53);
        double life = (ticket.untilMs() - ticket.sinceMs()) * (window + jitter * chance);
        renewMs = Math.max(renewMs, ticket.sinceMs() + (long) life);
    }
}
