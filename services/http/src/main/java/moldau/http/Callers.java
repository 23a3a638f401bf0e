package moldau.http;

/// Tells HTTP callers apart by their addresses, so that ACLs for a host apply to the caller and not to the node.
public interface Callers {
    /// The placeholder address of a caller whose own address is not forwarded, so that brokers see the node's.
    String THIS_MACHINE = "";

    /// Returns the caller's IP address, or [#THIS_MACHINE].
    String address(Call call);

    /// Whether a caller's permissions can depend on the caller's address at present.
    boolean addressesMatter();

    /// Called before the console sends requests to any broker for a caller.
    ///
    /// @throws moldau.http.Refusal if a broker would apply ACLs for a host to the node and not to the caller
    void checkBrokers(Call call);

    /// Returns the pass by which brokers know the console's own requests, or null if they need none.
    default String consolePass() {
        return null;
    }

    /// Whether every broker's audit log would name the caller and the caller's address for a change.
    default boolean areKnownToBrokers() {
        return false;
    }

    /// As [#address], but callers share one address, and so one set of connections, while addresses do not matter.
    default String sharedAddress(Call call) {
        return addressesMatter() ? address(call) : THIS_MACHINE;
    }
}
