package moldau.wire.conversation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// What is sent to an older broker in place of a request.
sealed interface Fitting {
    /// @param requests at least one; they are sent in this order, with nothing between them
    /// @param join makes the response that a current broker would have given from theirs
    record Replaced(List<? extends Request> requests, Function<List<Response>, Response> join) implements Fitting {
        /// Returns the reply that all the requests share. It calls `whole` once.
        Link.Reply replyFor(Link.Reply whole) {
            return new Parts(this, whole);
        }
    }

    /// The broker could parse the request, but would misunderstand it.
    ///
    /// @param what the subject of a sentence
    /// @param release the first release of Apache Kafka that can do it
    record Impossible(String what, String release) implements Fitting {}

    /// Collects the responses to the requests of a [Replaced].
    final class Parts implements Link.Reply {
        private final Replaced fitting;
        private final Link.Reply whole;
        private final List<Response> responses = new ArrayList<>();
        private boolean hasFailed;

        private Parts(Replaced fitting, Link.Reply whole) {
            this.fitting = fitting;
            this.whole = whole;
        }

        @Override
        public void answered(Response response, int version) {
            responses.add(response);
            if (responses.size() == fitting.requests().size()) whole.answered(fitting.join().apply(responses), version);
        }

        @Override
        public void unanswered(Silence why) {
            if (hasFailed) return;
            hasFailed = true;
            whole.unanswered(why);
        }

        @Override
        public boolean admits(int bytes) {
            return whole.admits(bytes);
        }
    }
}
