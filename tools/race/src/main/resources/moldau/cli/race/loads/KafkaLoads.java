/// The process of all loads that speak Kafka's protocol, on whichever library its class path has.
final class KafkaLoads {
    private KafkaLoads() {}

    public static void main(String[] arguments) {
        LoadRunner.serve((kind, setup) -> switch (kind) {
            case "produce" -> new Producing(setup);
            case "consume" -> new Consuming(setup);
            case "ping-pong" -> new PingPong(setup);
            case "transact" -> new Transacting(setup);
            case "partitions" -> new ManyPartitions(setup);
            case "queue" -> new Queueing(setup);
            case "stream" -> new Streaming(setup);
            case "latency" -> new EndToEnd(setup);
            case "outage" -> new Outage(setup);
            case "member" -> new GroupMember(setup);
            case "wide-failover" -> new WideFailover(setup);
            case "wide-rolls" -> new WideRolls(setup);
            default -> throw new IllegalArgumentException("There is no load " + kind);
        });
    }
}
