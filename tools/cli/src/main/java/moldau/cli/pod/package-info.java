/// What the Helm chart's init container does before a node starts in a Kubernetes pod. Read [PodPreparation] first.
package moldau.cli.pod;
