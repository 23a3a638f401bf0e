package moldau.streams;

import java.util.Map;
import moldau.client.common.Uuid;

/// The names under which the clients of an instance push their metrics to brokers.
public interface ClientInstanceIds {
    Uuid adminInstanceId();

    /// By the name of the client.
    Map<String, Uuid> consumerInstanceIds();

    /// By the name of the client.
    Map<String, Uuid> producerInstanceIds();
}
