/// The words with which brokers describe their clients and groups, in tagged fields of DescribeCluster.
package moldau.wire.observer;
