package moldau.cli.doctor;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.stream.Stream;

/// The resolver of this module's tests. It rejects names that end in `.invalid` by itself, so that a test of a name
/// that does not resolve sends no query to a name server.
public final class TestResolver extends InetAddressResolverProvider {
    private static volatile boolean isInstalled;

    static boolean isInstalled() throws UnknownHostException {
        // The JDK loads its resolver for the first lookup.
        InetAddress.getAllByName("localhost");
        return isInstalled;
    }

    @Override
    public InetAddressResolver get(Configuration configuration) {
        isInstalled = true;
        InetAddressResolver system = configuration.builtinResolver();
        return new InetAddressResolver() {
            @Override
            public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
                if (host.endsWith(".invalid")) throw new UnknownHostException(host);
                return system.lookupByName(host, policy);
            }

            @Override
            public String lookupByAddress(byte[] address) throws UnknownHostException {
                return system.lookupByAddress(address);
            }
        };
    }

    @Override
    public String name() {
        return "tests";
    }
}
