package org.apache.kafka.server.quota;

import java.util.List;

/// Whom a quota was set for: a user, a client id, or both.
public interface ClientQuotaEntity {
    List<ConfigEntity> configEntities();

    enum ConfigEntityType {
        USER,
        CLIENT_ID,
        DEFAULT_USER,
        DEFAULT_CLIENT_ID
    }

    interface ConfigEntity {
        String name();

        ConfigEntityType entityType();
    }
}
