/// The REST proxy, as HTTP clients see it.
package moldau.trials.proxy;
