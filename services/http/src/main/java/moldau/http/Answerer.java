package moldau.http;

/// Answers a request. Runs on a virtual thread of its own and may block.
@FunctionalInterface
public interface Answerer {
    void answer(Call call) throws Exception;
}
