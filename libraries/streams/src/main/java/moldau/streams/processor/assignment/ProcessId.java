package moldau.streams.processor.assignment;

import java.util.UUID;

/// Identifies an instance. The id survives restarts if the instance has state on disk.
public class ProcessId implements Comparable<ProcessId> {
    private final UUID id;

    public ProcessId(UUID id) {
        this.id = id;
    }

    public static ProcessId randomProcessId() {
        return new ProcessId(UUID.randomUUID());
    }

    public UUID id() {
        return id;
    }

    @Override
    public int compareTo(ProcessId other) {
        return id.compareTo(other.id);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ProcessId that && id.equals(that.id);
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
