/// `moldau doctor`, which finds the step at which a client fails with any Kafka cluster.
///
/// [moldau.cli.doctor.DoctorCommand] walks through the steps. `ConnectionCheck` tests one address, with the help of
/// `ListenerProbe` and `ListenerDiagnosis`. `QuorumCheck` and `ReplicationCheck` test the cluster behind the addresses.
/// Nothing here changes the cluster.
package moldau.cli.doctor;
