package moldau.client.admin;

/// How producers are shut out.
public class FenceProducersOptions extends AbstractOptions<FenceProducersOptions> {
}
