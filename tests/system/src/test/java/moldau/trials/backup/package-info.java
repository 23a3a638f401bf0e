/// Backup, restore and undelete, through the commands and against real nodes.
package moldau.trials.backup;
