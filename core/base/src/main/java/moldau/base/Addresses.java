package moldau.base;

/// Internet addresses as bytes, and as the text that sockets give; nothing is looked up.
public final class Addresses {
    private static final int IPV4_BYTES = 4;
    private static final int GROUPS = 8;

    private Addresses() {}

    /// @return 4 or 16 bytes; null if it is no address
    public static byte[] bytes(String host) {
        String address = host.indexOf('%') < 0 ? host : host.substring(0, host.indexOf('%'));
        return address.indexOf(':') < 0 ? four(address) : sixteen(address);
    }

    /// As the JDK writes it, and so Kafka's access rules: `10.0.0.7`, `0:0:0:0:0:0:0:1`.
    ///
    /// @return null if these are not 4 or 16 bytes
    public static String text(byte[] address) {
        var text = new StringBuilder();
        if (address.length == IPV4_BYTES) {
            for (byte each : address) text.append(text.isEmpty() ? "" : ".").append(each & 0xff);
            return text.toString();
        }
        if (address.length != 2 * GROUPS) return null;
        for (int i = 0; i < address.length; i += 2) {
            int group = (address[i] & 0xff) << 8 | address[i + 1] & 0xff;
            text.append(i == 0 ? "" : ":").append(Integer.toHexString(group));
        }
        return text.toString();
    }

    /// Spells an IPv6 address as [#text] does, because brokers compare the host of an ACL with that text. Any other
    /// host is returned as it is.
    public static String forAcl(String host) {
        byte[] address = sixteen(host.replaceFirst("^\\[(.*)]$", "$1"));
        return address == null ? host : text(address);
    }

    private static byte[] four(String text) {
        String[] parts = text.split("\\.", -1);
        var bytes = new byte[IPV4_BYTES];
        if (parts.length != bytes.length) return null;
        for (int i = 0; i < bytes.length; i++) {
            if (!parts[i].matches("\\d{1,3}") || Integer.parseInt(parts[i]) > 255) return null;
            bytes[i] = (byte) Integer.parseInt(parts[i]);
        }
        return bytes;
    }

    private static byte[] sixteen(String text) {
        int gap = text.indexOf("::");
        String[] head = groups(gap < 0 ? text : text.substring(0, gap));
        String[] tail = groups(gap < 0 ? "" : text.substring(gap + 2));
        int given = head.length + tail.length;
        if (gap < 0 ? given != GROUPS : given >= GROUPS) return null;
        var bytes = new byte[2 * GROUPS];
        boolean good = put(head, bytes, 0) && put(tail, bytes, GROUPS - tail.length);
        return good ? bytes : null;
    }

    private static String[] groups(String text) {
        return text.isEmpty() ? new String[0] : text.split(":", -1);
    }

    private static boolean put(String[] groups, byte[] into, int at) {
        for (int i = 0; i < groups.length; i++) {
            if (!groups[i].matches("[0-9a-fA-F]{1,4}")) return false;
            int value = Integer.parseInt(groups[i], 16);
            into[2 * (at + i)] = (byte) (value >> 8);
            into[2 * (at + i) + 1] = (byte) value;
        }
        return true;
    }
}
