package moldau.analytics.collect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworksTest {
    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8, 10.255.0.1, true", "10.0.0.0/8, 11.0.0.0, false", "172.16.0.0/12, 172.31.255.255, true",
        "172.16.0.0/12, 172.32.0.0, false", "192.168.1.128/25, 192.168.1.200, true",
        "192.168.1.128/25, 192.168.1.100, false", "10.0.0.1, 10.0.0.1, true", "10.0.0.1, 10.0.0.2, false",
        "10.0.0.1/32, 10.0.0.1, true", "0.0.0.0/0, 203.0.113.9, true", "0.0.0.0/0, ::1, false", "::1, [::1]:80, true",
        "fc00::/7, fd12::1, true", "fc00::/7, fe80::1, false", "::/0, 2001:db8::1, true", "::/0, 10.0.0.1, false",
        "10.0.0.0/8, unknown, false"})
    void aNetworkHasTheAddressesOfItsPrefix(String network, String address, boolean isInside) {
        assertEquals(isInside, new Networks(List.of(network), "it").contains(Networks.literal(address)));
    }

    @Test
    void namesRangesAndMalformedNetworksAreRefused() {
        for (String each : List.of("localhost", "10.0.0.1-10.0.0.9", "10.0.0.0/33", "10.0.0.0/", "10.0.0.1/8", "")) {
            String message = assertThrows(IllegalArgumentException.class, () -> new Networks(List.of(each), "it"), each)
                    .getMessage();
            assertTrue(message.endsWith("such as 10.0.0.0/8, not '" + each + "'"), message);
        }
    }
}
