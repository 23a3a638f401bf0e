import moldau.client.common.serialization.StringDeserializer;
import moldau.client.parallel.ParallelConsumer;

/// Prints which of the 30 parcels are delivered again, and leaves them unfinished. It takes an address.
///
/// Every tenth parcel has failed. Only the metadata of the commit says that the others behind it are finished.
void main(String[] arguments) throws InterruptedException {
    var seen = new ConcurrentSkipListSet<Long>();
    var settings = Map.of("bootstrap.servers", arguments[0], "group.id", "shipping", "auto.offset.reset", "earliest");
    var builder = ParallelConsumer.builder(settings, new StringDeserializer(), new StringDeserializer());
    try (var _ = builder.topics("parcels").start(parcel -> {
        seen.add(parcel.offset());
        throw new IllegalStateException("not now");
    })) {
        while (!seen.contains(29L) || seen.size() < 3) Thread.sleep(100);
    }
    IO.println("unfinished parcels " + seen);
}
