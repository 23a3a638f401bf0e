package moldau.client.admin;

/// Options for [Admin#fenceProducers].
public class FenceProducersOptions extends AbstractOptions<FenceProducersOptions> {
}
