package moldau.client.admin;

import java.util.Map;
import java.util.Properties;

/// The name that [Admin] had before it was an interface.
public abstract class AdminClient implements Admin {
    public AdminClient() {
    }

    public static AdminClient create(Properties conf) {
        return new KafkaAdminClient(conf);
    }

    public static AdminClient create(Map<String, Object> conf) {
        return new KafkaAdminClient(conf);
    }
}
