package moldau.base.os;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/// What this machine is called by others.
public final class MachineName {
    private MachineName() {}

    /// Returns the canonical name, as Apache Kafka advertises it. If the machine cannot resolve its own name, others
    /// hardly can, so the result is then the address of its first network interface, or else `localhost`. Blocks.
    public static String lookUp() {
        try {
            InetAddress own = InetAddress.getLocalHost();
            if (!own.isAnyLocalAddress()) return own.getCanonicalHostName();
        } catch (UnknownHostException _) {
            // Laptops and minimal images often have a name that is written down nowhere.
        }
        try {
            return firstAddress();
        } catch (SocketException _) {
            return "localhost";
        }
    }

    /// Returns a text that is equal for two processes whose loopback addresses are the same ones. A container has its
    /// own, although it runs on this machine. Only Linux tells, so the text is the same on all other systems.
    public static String loopbackId() {
        try {
            String place = Files.readString(Path.of("/proc/sys/kernel/random/boot_id"))
                    + Files.readSymbolicLink(Path.of("/proc/self/ns/net"));
            return UUID.nameUUIDFromBytes(place.getBytes(StandardCharsets.UTF_8)).toString();
        } catch (IOException | UnsupportedOperationException _) {
            return "-";
        }
    }

    private static String firstAddress() throws SocketException {
        List<NetworkInterface> interfaces = Collections.list(NetworkInterface.getNetworkInterfaces());
        interfaces.sort(Comparator.comparingInt(NetworkInterface::getIndex));
        InetAddress first = null;
        for (NetworkInterface each : interfaces) {
            if (!each.isUp() || each.isLoopback()) continue;
            for (InetAddress address : Collections.list(each.getInetAddresses())) {
                if (address.isLinkLocalAddress()) continue;
                if (address instanceof Inet4Address) return address.getHostAddress();
                if (first == null) first = address;
            }
        }
        // The zone after an IPv6 address names one of this machine's interfaces.
        return first == null ? "localhost" : first.getHostAddress().replaceFirst("%.*", "");
    }
}
