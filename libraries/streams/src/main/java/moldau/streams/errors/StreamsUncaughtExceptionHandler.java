package moldau.streams.errors;

/// Decides what happens when an error stops a thread.
public interface StreamsUncaughtExceptionHandler {
    StreamThreadExceptionResponse handle(Throwable exception);

    enum StreamThreadExceptionResponse {
        /// A new thread replaces the failed one.
        REPLACE_THREAD(0, "REPLACE_THREAD"),
        /// This instance shuts down, in the state `ERROR`.
        SHUTDOWN_CLIENT(1, "SHUTDOWN_KAFKA_STREAMS_CLIENT"),
        /// All instances of the application shut down.
        SHUTDOWN_APPLICATION(2, "SHUTDOWN_KAFKA_STREAMS_APPLICATION");

        public final String name;
        public final int id;

        StreamThreadExceptionResponse(int id, String name) {
            this.id = id;
            this.name = name;
        }
    }
}
