# Everything goes to standard output: the root file system is read-only, and the container's log is collected.
Configuration:
  Appenders:
    Console:
      name: STDOUT
      PatternLayout: { pattern: "[%d] %p %m (%c)%n" }
  Loggers:
    Root:
      level: INFO
      AppenderRef: { ref: STDOUT }
    Logger:
      - { name: kafka.request.logger, level: WARN }
      - { name: org.apache.kafka.common.security.authenticator, level: WARN }
