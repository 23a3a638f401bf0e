package moldau.streams.errors;

/// Asked when an error ends a thread.
public interface StreamsUncaughtExceptionHandler {
    StreamThreadExceptionResponse handle(Throwable exception);

    enum StreamThreadExceptionResponse {
        /// A new thread takes the dead one's place.
        REPLACE_THREAD(0, "REPLACE_THREAD"),
        /// This client stops, in state ERROR.
        SHUTDOWN_CLIENT(1, "SHUTDOWN_KAFKA_STREAMS_CLIENT"),
        /// All clients of the application stop.
        SHUTDOWN_APPLICATION(2, "SHUTDOWN_KAFKA_STREAMS_APPLICATION");

        public final String name;
        public final int id;

        StreamThreadExceptionResponse(int id, String name) {
            this.id = id;
            this.name = name;
        }
    }
}
