package moldau.client.admin;

/// Options for [Admin#listTopics].
public class ListTopicsOptions extends AbstractOptions<ListTopicsOptions> {
    private boolean listInternal;

    public ListTopicsOptions listInternal(boolean listInternal) {
        this.listInternal = listInternal;
        return this;
    }

    public boolean shouldListInternal() {
        return listInternal;
    }

    @Override
    public ListTopicsOptions timeoutMs(Integer timeoutMs) {
        return super.timeoutMs(timeoutMs);
    }
}
