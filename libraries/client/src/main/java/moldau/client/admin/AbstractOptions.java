package moldau.client.admin;

/// The options that all calls share. Older subclasses repeat [#timeoutMs(Integer)], because compiled programs link to
/// it there.
public abstract class AbstractOptions<T extends AbstractOptions<T>> {
    /// The call's timeout, or null for `default.api.timeout.ms`.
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
