/// Where values of settings come from that are not to stand in the settings: files, directories, the environment.
package moldau.client.common.config.provider;
