package moldau.client.admin;

import java.util.OptionalInt;

/// Which broker is asked for producers.
public class DescribeProducersOptions extends AbstractOptions<DescribeProducersOptions> {
    private OptionalInt brokerId = OptionalInt.empty();

    /// Asks this broker in place of the leader.
    public DescribeProducersOptions brokerId(int brokerId) {
        this.brokerId = OptionalInt.of(brokerId);
        return this;
    }

    public OptionalInt brokerId() {
        return brokerId;
    }
}
