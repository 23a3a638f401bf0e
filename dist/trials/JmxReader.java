import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/// Prints the state of a broker as JMX gives it: `java JmxReader.java HOST:PORT [USER PASSWORD]`.
void main(String[] words) throws Exception {
    var url = new JMXServiceURL("service:jmx:rmi:///jndi/rmi://" + words[0] + "/jmxrmi");
    Map<String, ?> login = words.length == 1 ? Map.of()
            : Map.of(JMXConnector.CREDENTIALS, new String[] {words[1], words[2]});
    try (JMXConnector connector = JMXConnectorFactory.connect(url, login)) {
        var state = new ObjectName("kafka.server:type=KafkaServer,name=BrokerState");
        IO.println(connector.getMBeanServerConnection().getAttribute(state, "Value"));
    }
}
