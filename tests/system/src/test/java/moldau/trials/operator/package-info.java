/// The random operator: the real commands of mirror, backup, restore and undelete in any order, against two simulated
/// clusters under load. Read [moldau.trials.operator.OperatorRun] first.
package moldau.trials.operator;
