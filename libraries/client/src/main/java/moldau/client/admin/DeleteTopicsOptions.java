package moldau.client.admin;

/// Options for [Admin#deleteTopics].
public class DeleteTopicsOptions extends AbstractOptions<DeleteTopicsOptions> {
    private boolean retryOnQuotaViolation = true;

    public DeleteTopicsOptions retryOnQuotaViolation(boolean retryOnQuotaViolation) {
        this.retryOnQuotaViolation = retryOnQuotaViolation;
        return this;
    }

    public boolean shouldRetryOnQuotaViolation() {
        return retryOnQuotaViolation;
    }

    @Override
    public DeleteTopicsOptions timeoutMs(Integer timeoutMs) {
        return super.timeoutMs(timeoutMs);
    }
}
