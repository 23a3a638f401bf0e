package moldau.state.group.common;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import moldau.base.NotReplayed;

/// All groups of one coordinator partition, by id.
public final class Groups {
    private final Map<String, Group> byId = new HashMap<>();
    private final Alarms alarms;
    @NotReplayed("Only a leader reports events.")
    private final GroupEvents events = new GroupEvents();

    public Groups(Alarms alarms) {
        this.alarms = alarms;
    }

    public GroupEvents events() {
        return events;
    }

    /// The group, or null.
    public Group get(String id) {
        return byId.get(id);
    }

    /// The group if it is of that type, else null.
    public <G extends Group> G get(String id, Class<G> type) {
        Group group = byId.get(id);
        return type.isInstance(group) ? type.cast(group) : null;
    }

    public Collection<Group> all() {
        return byId.values();
    }

    /// Adds the group in the place of any other that has its id.
    public void put(Group group) {
        remove(group.id());
        byId.put(group.id(), group);
    }

    public void remove(String id) {
        Group group = byId.remove(id);
        if (group != null) alarms.forget(group);
    }
}
