package moldau.streams.engine.run;

import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;

/// Who started the threads, and hears of them. Called from the threads.
interface ThreadWatch {
    void changed(TaskLoop thread, ThreadState state);

    /// What the thread has said last; callable from any thread.
    ThreadState stateOf(TaskLoop thread);

    /// @param memberId of the thread in the application's group; null once it has left
    void isMember(TaskLoop thread, String memberId);

    /// The thread's standby tasks have come up to date.
    void copiesCaughtUp();

    /// Whether that has happened on some thread of the instance since this was asked last.
    boolean haveCopiesCaughtUp();

    /// @return what the program wants to happen now
    StreamThreadExceptionResponse failed(TaskLoop thread, Throwable why);

    /// @param isReplaced whether another is to take its place
    void ended(TaskLoop thread, boolean isReplaced);

    /// The whole instance is to end, in error.
    void shutDown();
}
