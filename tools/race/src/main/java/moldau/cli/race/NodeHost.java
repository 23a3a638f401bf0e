package moldau.cli.race;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where a node of a cluster runs: beside the race, or in a network namespace that the user has set up.
///
/// @param namespace empty for that of the race
record NodeHost(String namespace, String address) {
    static final NodeHost THIS = new NodeHost("", "127.0.0.1");

    private static final Pattern FORM = Pattern.compile("(\\w[\\w.-]*)=(\\d{1,3}(?:\\.\\d{1,3}){3})");
    private static final String TABLE = "inet moldau_race";

    static Optional<NodeHost> parse(String text) {
        return Optional.of(FORM.matcher(text)).filter(Matcher::matches)
                .map(found -> new NodeHost(found.group(1), found.group(2)));
    }

    boolean isThisHost() {
        return namespace.isEmpty();
    }

    /// Returns the words that make a command run on this host.
    List<String> prefix() {
        return isThisHost() ? List.of() : List.of("ip", "netns", "exec", namespace);
    }

    /// Returns the address by which this host reaches the race's own process. No packet is sent to learn it.
    InetAddress addressOfRace() throws IOException {
        try (var socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(address, 1));
            return socket.getLocalAddress();
        }
    }

    /// Drops the packets that come from other hosts, and with `bothWays` those that go to them too.
    void cutOff(RaceFolder folder, boolean bothWays) throws IOException, InterruptedException {
        nft(folder, "add table " + TABLE + dropping("input", "iifname")
                + (bothWays ? dropping("output", "oifname") : ""));
    }

    private static String dropping(String hook, String device) {
        return "; add chain %1$s %2$s { type filter hook %2$s priority 0; }; add rule %1$s %2$s %3$s != lo drop"
                .formatted(TABLE, hook, device);
    }

    void reconnect(RaceFolder folder) throws IOException, InterruptedException {
        nft(folder, "delete table " + TABLE);
    }

    private void nft(RaceFolder folder, String script) throws IOException, InterruptedException {
        if (isThisHost()) throw new IllegalStateException("the race never changes the machine's own firewall");
        folder.run("nft", NodeSoftware.joined(prefix(), "nft", script));
    }
}
