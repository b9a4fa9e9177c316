# What the JMX exporter in Cruise Control serves on port 9404, with the JVM's own metrics.
lowercaseOutputName: true
includeObjectNames:
  - kafka.cruisecontrol:*
rules:
  - pattern: kafka.cruisecontrol<name=([\w.-]+)><>(Count|Value)
    name: kafka_cruisecontrol_$1_$2
    type: GAUGE
