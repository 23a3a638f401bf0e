package moldau.client.admin;

import java.util.OptionalInt;

/// Options for [Admin#describeProducers].
public class DescribeProducersOptions extends AbstractOptions<DescribeProducersOptions> {
    private OptionalInt brokerId = OptionalInt.empty();

    /// Sends the request to this broker instead of the leader.
    public DescribeProducersOptions brokerId(int brokerId) {
        this.brokerId = OptionalInt.of(brokerId);
        return this;
    }

    public OptionalInt brokerId() {
        return brokerId;
    }
}
