package moldau.broker.api;

import moldau.broker.connection.Request;
import moldau.wire.WireReader;

/// Reads a request's body. Bytes behind its last field are ignored, as Apache Kafka ignores them: librdkafka sends
/// three with each request for all topics.
final class Bodies {
    private Bodies() {}

    @FunctionalInterface
    interface Reader<T> {
        T read(WireReader in, int version);
    }

    static <T> T read(Request request, Reader<T> reader) {
        return reader.read(request.reader(), request.version());
    }
}
