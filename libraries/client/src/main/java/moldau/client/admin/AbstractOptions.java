package moldau.client.admin;

/// How a call is made. The older subclasses repeat [#timeoutMs(Integer)], since compiled programs look for it there.
public abstract class AbstractOptions<T extends AbstractOptions<T>> {
    /// Null for `default.api.timeout.ms`.
    protected Integer timeoutMs;

    @SuppressWarnings("unchecked")
    public T timeoutMs(Integer timeoutMs) {
        this.timeoutMs = timeoutMs;
        return (T) this;
    }

    public Integer timeoutMs() {
        return timeoutMs;
    }
}
