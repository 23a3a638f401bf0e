package moldau.trials.contract;

import java.util.List;

/// Gives each seed one part of the contract between Streams and its application.
public final class StreamsContract implements ContractProgram {
    @Override
    public void run(ContractRun run) throws Exception {
        ContractProgram states = it -> new StreamsStates(it).run();
        ContractProgram callbacks = it -> new StreamsCallbacks(it).run();
        run.inTurn(List.of(states, callbacks, callbacks, StreamsOutages::run, states, callbacks, callbacks,
                StreamsSpread::run)).run(run);
    }
}
