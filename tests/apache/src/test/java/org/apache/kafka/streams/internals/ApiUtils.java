package org.apache.kafka.streams.internals;

import java.util.function.Supplier;

/// The tests' mock suppliers do not count the calls that only check them, and know those by this class and method.
public final class ApiUtils {
    public static Object checkSupplier(Supplier<?> supplier) {
        return supplier.get();
    }

    private ApiUtils() {}
}
