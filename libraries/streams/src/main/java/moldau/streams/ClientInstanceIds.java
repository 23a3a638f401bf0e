package moldau.streams;

import java.util.Map;
import moldau.client.common.Uuid;

/// The ids under which an instance's clients push their metrics to brokers.
public interface ClientInstanceIds {
    Uuid adminInstanceId();

    /// Returns the ids by client name.
    Map<String, Uuid> consumerInstanceIds();

    /// Returns the ids by client name.
    Map<String, Uuid> producerInstanceIds();
}
