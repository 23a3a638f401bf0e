package moldau.registry.connect;

/// The system properties that the command gives a worker for its [RegistryConverter].
public final class ConverterProperties {
    /// The directory of Moldau's jars.
    public static final String JARS = "moldau.connect.jars";
    /// The worker's properties file.
    public static final String WORKER_FILE = "moldau.connect.worker.file";

    private ConverterProperties() {}
}
