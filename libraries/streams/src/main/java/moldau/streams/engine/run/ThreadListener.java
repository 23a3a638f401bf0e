package moldau.streams.engine.run;

import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;

/// The callbacks through which stream threads report to their instance. They are called on the stream threads.
interface ThreadListener {
    void changed(TaskLoop thread, ThreadState state);

    /// Returns the state that the thread last reported. Callable from any thread.
    ThreadState stateOf(TaskLoop thread);

    /// Reports the thread's member id in the application's group, or null once the thread has left the group.
    void isMember(TaskLoop thread, String memberId);

    /// Reports that the thread's standby tasks have caught up.
    void standbysCaughtUp();

    /// Whether any thread's standby tasks have caught up since the last call.
    boolean haveStandbysCaughtUp();

    /// Reports a thread's failure, and returns the response of the uncaught exception handler.
    StreamThreadExceptionResponse failed(TaskLoop thread, Throwable why);

    /// @param isReplaced whether a new thread should replace the one that ended
    void ended(TaskLoop thread, boolean isReplaced);

    /// Shuts the whole instance down into the `ERROR` state.
    void shutDown();
}
