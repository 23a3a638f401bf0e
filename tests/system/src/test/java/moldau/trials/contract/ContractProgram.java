package moldau.trials.contract;

/// A program that uses a library as its seed says, and notes what it sees.
public interface ContractProgram {
    void run(ContractRun run) throws Exception;
}
